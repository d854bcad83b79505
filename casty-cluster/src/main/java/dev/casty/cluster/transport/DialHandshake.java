package dev.casty.cluster.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

/** Runs the dialing side of the connection handshake: sends a {@link Hello} and validates the reply. */
final class DialHandshake extends GreetingHandler {
    private final TransportContext shared;
    private final Dial dial;
    private final Link link;
    private long stamp;

    DialHandshake(TransportContext shared, Dial dial, Link link) {
        this.shared = shared;
        this.dial = dial;
        this.link = link;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (shared.tls == null) {
            greet(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        super.userEventTriggered(context, event);
        if (event == SslHandshakeCompletionEvent.SUCCESS) {
            greet(context);
        }
    }

    private void greet(ChannelHandlerContext context) {
        if (link.isConnected()) {
            Channels.close(context.channel());
            return;
        }
        stamp = shared.nextStamp();
        var hello = new Hello(
                VersionRange.SPOKEN,
                shared.settings.clusterId(),
                shared.self,
                stamp,
                link.address(),
                shared.origin.number(),
                shared.origin.journalKind());
        dial.greets();
        Channels.write(context.channel(), Greeting.of(context.alloc(), hello::write));
        context.flush();
    }

    @Override
    void greeted(ChannelHandlerContext context, ByteBuf content) {
        switch (Answer.read(content)) {
            case Answer.Accepted accepted -> accepted(context, accepted);
            case Answer.Refused refused -> refused(context, refused);
        }
    }

    private void accepted(ChannelHandlerContext context, Answer.Accepted answer) {
        if (!VersionRange.SPOKEN.includes(answer.version())) {
            fail(
                    context,
                    Refusal.NO_COMMON_VERSION,
                    "this node supports " + VersionRange.SPOKEN + ", the peer version " + answer.version());
        } else if (!shared.trusts(context.channel(), answer.self().address().host())) {
            fail(context, Refusal.WRONG_IDENTITY, "");
        } else if (!answer.cluster().equals(shared.settings.clusterId())) {
            fail(context, Refusal.OTHER_CLUSTER, "");
        } else if (!shared.origin.fits(answer.origin())) {
            fail(context, Refusal.FOUNDED_APART, "");
        } else if (!answer.self().address().equals(link.address())) {
            fail(context, Refusal.NOT_THIS_NODE, "");
        } else {
            dial.succeeded();
            var connection =
                    new Connection(context.channel(), answer.self(), true, stamp, answer.stamp(), System.nanoTime());
            FrameHandler.follow(context, shared, link, connection);
        }
    }

    private void refused(ChannelHandlerContext context, Answer.Refused answer) {
        if (answer.reason() == Refusal.NOT_THIS_NODE
                && !answer.self().equals(link.address())
                && shared.trusts(context.channel(), answer.self().host())) {
            Channels.close(context.channel());
            dial.redirected(answer.self());
        } else {
            // Without a detail, the failure equals the constant by which a starting node recognizes it.
            boolean isOtherKind = answer.reason() == Refusal.OTHER_KIND_OF_JOURNAL;
            fail(context, answer.reason(), isOtherKind ? "" : "the peer reports: " + answer.text());
        }
    }

    @Override
    void malformed(ChannelHandlerContext context, ByteBuf in, String why) {
        fail(context, Refusal.MALFORMED, why);
    }

    @Override
    void failed(ChannelHandlerContext context, Refusal reason, String detail) {
        shared.refused(reason, link.address().toString(), detail);
        dial.missed(context.channel(), Unreached.of(reason, detail));
    }

    private void fail(ChannelHandlerContext context, Refusal reason, String detail) {
        failed(context, reason, detail);
        Channels.close(context.channel());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        dial.missed(context.channel(), Unreached.SILENT);
    }
}
