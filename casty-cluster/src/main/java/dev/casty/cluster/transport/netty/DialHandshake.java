package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.handshake.HandshakeFrame;
import dev.casty.cluster.transport.handshake.Hello;
import dev.casty.cluster.transport.handshake.HelloReply;
import dev.casty.cluster.transport.handshake.VersionRange;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

/** Runs the dialing side of the connection handshake: sends a {@link Hello} and validates the reply. */
final class DialHandshake extends HandshakeHandler {
    private final TransportContext transport;
    private final DialAttempt dial;
    private final Endpoint endpoint;
    private long stamp;

    DialHandshake(TransportContext transport, DialAttempt dial, Endpoint endpoint) {
        this.transport = transport;
        this.dial = dial;
        this.endpoint = endpoint;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (transport.tls == null) {
            sendHello(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        super.userEventTriggered(context, event);
        if (event == SslHandshakeCompletionEvent.SUCCESS) {
            sendHello(context);
        }
    }

    private void sendHello(ChannelHandlerContext context) {
        if (endpoint.isConnected()) {
            Channels.close(context.channel());
            return;
        }
        stamp = transport.nextStamp();
        var hello = new Hello(
                VersionRange.SUPPORTED,
                transport.settings.clusterId(),
                transport.self,
                stamp,
                endpoint.address(),
                transport.identity.bootstrapId(),
                transport.identity.journalKind());
        dial.markHelloSent();
        Channels.write(context.channel(), HandshakeFrame.of(context.alloc(), hello::write));
        context.flush();
    }

    @Override
    void onMessage(ChannelHandlerContext context, ByteBuf content) {
        switch (HelloReply.read(content)) {
            case HelloReply.Accepted accepted -> accepted(context, accepted);
            case HelloReply.Refused refused -> refused(context, refused);
        }
    }

    private void accepted(ChannelHandlerContext context, HelloReply.Accepted reply) {
        if (!VersionRange.SUPPORTED.includes(reply.version())) {
            fail(
                    context,
                    RefusalReason.NO_COMMON_VERSION,
                    "this node supports " + VersionRange.SUPPORTED + ", the peer version " + reply.version());
        } else if (!transport.trusts(context.channel(), reply.self().address().host())) {
            fail(context, RefusalReason.WRONG_IDENTITY, "");
        } else if (!reply.cluster().equals(transport.settings.clusterId())) {
            fail(context, RefusalReason.OTHER_CLUSTER, "");
        } else if (!transport.identity.isCompatibleWith(reply.bootstrapId())) {
            fail(context, RefusalReason.FOUNDED_APART, "");
        } else if (!reply.self().address().equals(endpoint.address())) {
            fail(context, RefusalReason.NOT_THIS_NODE, "");
        } else {
            dial.succeeded();
            var connection =
                    new Connection(context.channel(), reply.self(), true, stamp, reply.stamp(), System.nanoTime());
            FrameHandler.install(context, transport, endpoint, connection);
        }
    }

    private void refused(ChannelHandlerContext context, HelloReply.Refused reply) {
        if (reply.reason() == RefusalReason.NOT_THIS_NODE
                && !reply.self().equals(endpoint.address())
                && transport.trusts(context.channel(), reply.self().host())) {
            Channels.close(context.channel());
            dial.redirected(reply.self());
        } else {
            // Without a detail, the failure equals the constant by which a starting node recognizes it.
            boolean isOtherKind = reply.reason() == RefusalReason.OTHER_KIND_OF_JOURNAL;
            fail(context, reply.reason(), isOtherKind ? "" : "the peer reports: " + reply.text());
        }
    }

    @Override
    void onMalformed(ChannelHandlerContext context, ByteBuf in, String reason) {
        fail(context, RefusalReason.MALFORMED, reason);
    }

    @Override
    void onFailure(ChannelHandlerContext context, RefusalReason reason, String detail) {
        transport.refused(reason, endpoint.address().toString(), detail);
        dial.channelFailed(context.channel(), ConnectFailure.of(reason, detail));
    }

    private void fail(ChannelHandlerContext context, RefusalReason reason, String detail) {
        onFailure(context, reason, detail);
        Channels.close(context.channel());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        dial.channelFailed(context.channel(), ConnectFailure.NO_RESPONSE);
    }
}
