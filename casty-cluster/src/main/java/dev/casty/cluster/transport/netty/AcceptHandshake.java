package dev.casty.cluster.transport.netty;

import dev.casty.Cancellable;
import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.handshake.HandshakeFrame;
import dev.casty.cluster.transport.handshake.Hello;
import dev.casty.cluster.transport.handshake.HelloReply;
import dev.casty.cluster.transport.handshake.VersionRange;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/** Runs the accepting side of the connection handshake, which accepts or refuses the peer's {@link Hello}. */
final class AcceptHandshake extends HandshakeHandler {
    private final TransportContext transport;
    private @Nullable Cancellable deadline;

    AcceptHandshake(TransportContext transport) {
        this.transport = transport;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        deadline = transport.loop.schedule(transport.settings.handshakeTimeout().toNanos(), () -> onTimeout(context));
        transport.handshakes.enter(context.channel());
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (deadline != null) {
            deadline.cancel();
        }
        transport.handshakes.leave(context.channel());
    }

    private void onTimeout(ChannelHandlerContext context) {
        recordRefusal(context, RefusalReason.TOO_SLOW, "");
        Channels.close(context.channel());
    }

    @Override
    void onMessage(ChannelHandlerContext context, ByteBuf content) {
        var versions = VersionRange.read(content);
        int version = VersionRange.SUPPORTED.common(versions);
        if (version == 0) {
            refuse(
                    context,
                    RefusalReason.NO_COMMON_VERSION,
                    "this node supports " + VersionRange.SUPPORTED + ", the peer " + versions);
            return;
        }
        var hello = Hello.read(versions, content);
        if (!transport.trusts(context.channel(), hello.self().address().host())) {
            refuse(context, RefusalReason.WRONG_IDENTITY, "");
        } else if (!hello.cluster().equals(transport.settings.clusterId())) {
            refuse(context, RefusalReason.OTHER_CLUSTER, "");
        } else if (!transport.identity.journalKind().isCompatibleWith(hello.journal())) {
            refuse(context, RefusalReason.OTHER_KIND_OF_JOURNAL, "");
        } else if (!transport.identity.isCompatibleWith(hello.bootstrapId())) {
            refuse(context, RefusalReason.FOUNDED_APART, "");
        } else if (hello.self().equals(transport.self)) {
            refuse(context, RefusalReason.ITSELF, "");
        } else if (!hello.target().equals(transport.self.address())) {
            redirect(context);
        } else if (transport.isBlocked(hello.self().address())) {
            transport.handshakes.ignore(context.channel());
        } else {
            offer(context, hello, version);
        }
    }

    private void offer(ChannelHandlerContext context, Hello hello, int version) {
        long stamp = transport.nextStamp();
        var connection =
                new Connection(context.channel(), hello.self(), false, stamp, hello.stamp(), System.nanoTime());
        var endpoint = transport.endpoints.to(hello.self().address());
        if (!endpoint.prefers(connection)) {
            refuse(context, RefusalReason.DUPLICATE, "");
            return;
        }
        if (!transport.admitted.admit(context.channel(), endpoint.isConnected())) {
            refuse(context, RefusalReason.TOO_MANY_NODES, "at most " + transport.settings.maxNodesPerHost());
            return;
        }
        sendReply(
                context,
                new HelloReply.Accepted(
                        version,
                        transport.settings.clusterId(),
                        transport.self,
                        stamp,
                        transport.identity.bootstrapId()));
        FrameHandler.install(context, transport, endpoint, connection);
    }

    @Override
    void onMalformed(ChannelHandlerContext context, ByteBuf in, String reason) {
        if (transport.tls == null && TlsDetector.isTls(in)) {
            refuse(context, RefusalReason.TLS_NOT_SPOKEN, "");
            return;
        }
        recordRefusal(context, RefusalReason.MALFORMED, reason);
        Channels.close(context.channel());
    }

    /** Refuses a peer that connected in plaintext although TLS is required. */
    void refusePlaintext(ChannelHandlerContext gate) {
        refuse(gate, RefusalReason.TLS_REQUIRED, "");
    }

    @Override
    void onFailure(ChannelHandlerContext context, RefusalReason reason, String detail) {
        recordRefusal(context, reason, detail);
    }

    /**
     * Replies with this node's advertised address. Nothing is logged, because dialing a node by an alias is normal; the
     * dialer reports an error if the redirect doesn't help.
     */
    private void redirect(ChannelHandlerContext context) {
        transport.counters.refused(RefusalReason.NOT_THIS_NODE).increment();
        sendRefusal(context, RefusalReason.NOT_THIS_NODE, "this is " + transport.self.address());
    }

    private void refuse(ChannelHandlerContext context, RefusalReason reason, String detail) {
        recordRefusal(context, reason, detail);
        sendRefusal(context, reason, detail);
    }

    private void sendRefusal(ChannelHandlerContext context, RefusalReason reason, String detail) {
        var text = detail.isEmpty() ? reason.text() : reason.text() + ": " + detail;
        sendReply(context, new HelloReply.Refused(reason, text, transport.self.address()));
    }

    private static void sendReply(ChannelHandlerContext context, HelloReply reply) {
        var sent = context.writeAndFlush(HandshakeFrame.of(context.alloc(), reply::write));
        if (reply instanceof HelloReply.Refused) {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void recordRefusal(ChannelHandlerContext context, RefusalReason reason, String detail) {
        transport.refused(reason, String.valueOf(context.channel().remoteAddress()), detail);
    }
}
