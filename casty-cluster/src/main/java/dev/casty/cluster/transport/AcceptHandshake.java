package dev.casty.cluster.transport;

import dev.casty.Cancellable;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/** Runs the accepting side of the connection handshake, which accepts or refuses the peer's {@link Hello}. */
final class AcceptHandshake extends GreetingHandler {
    private final TransportContext shared;
    private final Links links;
    private final PendingHandshakes handshakes;
    private final AcceptedConnections admitted;
    private @Nullable Cancellable deadline;

    AcceptHandshake(TransportContext shared, Links links, PendingHandshakes handshakes, AcceptedConnections admitted) {
        this.shared = shared;
        this.links = links;
        this.handshakes = handshakes;
        this.admitted = admitted;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        deadline = shared.loop.schedule(shared.settings.handshakeTimeout().toNanos(), () -> tooLate(context));
        handshakes.enter(context.channel());
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (deadline != null) {
            deadline.cancel();
        }
        handshakes.leave(context.channel());
    }

    private void tooLate(ChannelHandlerContext context) {
        count(context, Refusal.TOO_SLOW, "");
        Channels.close(context.channel());
    }

    @Override
    void greeted(ChannelHandlerContext context, ByteBuf content) {
        var versions = VersionRange.read(content);
        int version = VersionRange.SPOKEN.common(versions);
        if (version == 0) {
            refuse(
                    context,
                    Refusal.NO_COMMON_VERSION,
                    "this node supports " + VersionRange.SPOKEN + ", the peer " + versions);
            return;
        }
        var hello = Hello.read(versions, content);
        if (!shared.trusts(context.channel(), hello.self().address().host())) {
            refuse(context, Refusal.WRONG_IDENTITY, "");
        } else if (!hello.cluster().equals(shared.settings.clusterId())) {
            refuse(context, Refusal.OTHER_CLUSTER, "");
        } else if (!shared.origin.journalKind().fits(hello.journal())) {
            refuse(context, Refusal.OTHER_KIND_OF_JOURNAL, "");
        } else if (!shared.origin.fits(hello.origin())) {
            refuse(context, Refusal.FOUNDED_APART, "");
        } else if (hello.self().equals(shared.self)) {
            refuse(context, Refusal.ITSELF, "");
        } else if (!hello.wanted().equals(shared.self.address())) {
            redirect(context);
        } else if (shared.cut().severs(hello.self().address())) {
            handshakes.ignore(context.channel());
        } else {
            offer(context, hello, version);
        }
    }

    private void offer(ChannelHandlerContext context, Hello hello, int version) {
        long stamp = shared.nextStamp();
        var connection =
                new Connection(context.channel(), hello.self(), false, stamp, hello.stamp(), System.nanoTime());
        var link = links.to(hello.self().address());
        if (!link.prefers(connection)) {
            refuse(context, Refusal.DUPLICATE, "");
            return;
        }
        if (!admitted.admit(context.channel(), link.isConnected())) {
            refuse(context, Refusal.TOO_MANY_NODES, "at most " + shared.settings.maxNodesPerHost());
            return;
        }
        answer(
                context,
                new Answer.Accepted(version, shared.settings.clusterId(), shared.self, stamp, shared.origin.number()));
        FrameHandler.follow(context, shared, link, connection);
    }

    @Override
    void malformed(ChannelHandlerContext context, ByteBuf in, String why) {
        if (shared.tls == null && TlsGate.isTls(in)) {
            refuse(context, Refusal.TLS_NOT_SPOKEN, "");
            return;
        }
        count(context, Refusal.MALFORMED, why);
        Channels.close(context.channel());
    }

    /** Refuses a peer that connected in plaintext although TLS is required. */
    void refuseInClear(ChannelHandlerContext gate) {
        refuse(gate, Refusal.TLS_REQUIRED, "");
    }

    @Override
    void failed(ChannelHandlerContext context, Refusal reason, String detail) {
        count(context, reason, detail);
    }

    /**
     * Replies with this node's advertised address. Nothing is logged, because dialing a node by an alias is normal; the
     * dialer reports an error if the redirect doesn't help.
     */
    private void redirect(ChannelHandlerContext context) {
        shared.counters.refused(Refusal.NOT_THIS_NODE);
        answerNo(context, Refusal.NOT_THIS_NODE, "this is " + shared.self.address());
    }

    private void refuse(ChannelHandlerContext context, Refusal reason, String detail) {
        count(context, reason, detail);
        answerNo(context, reason, detail);
    }

    private void answerNo(ChannelHandlerContext context, Refusal reason, String detail) {
        var text = detail.isEmpty() ? reason.text() : reason.text() + ": " + detail;
        answer(context, new Answer.Refused(reason, text, shared.self.address()));
    }

    private static void answer(ChannelHandlerContext context, Answer answer) {
        var sent = context.writeAndFlush(Greeting.of(context.alloc(), answer::write));
        if (answer instanceof Answer.Refused) {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void count(ChannelHandlerContext context, Refusal reason, String detail) {
        shared.refused(reason, String.valueOf(context.channel().remoteAddress()), detail);
    }
}
