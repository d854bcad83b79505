package dev.casty.cluster.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.List;

/** The base class for both sides of the handshake, which decodes one handshake message from the peer. */
abstract class GreetingHandler extends ByteToMessageDecoder {
    private boolean over;

    /** Called with the content of the peer's handshake message. */
    abstract void greeted(ChannelHandlerContext context, ByteBuf content);

    /** Called if the peer sent something other than a valid handshake message. */
    abstract void malformed(ChannelHandlerContext context, ByteBuf in, String why);

    /** Called if TLS failed before a handshake message arrived. The connection is closed afterwards. */
    abstract void failed(ChannelHandlerContext context, Refusal reason, String detail);

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (over) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            if (Greeting.isWhole(in)) {
                over = true;
                greeted(context, Greeting.content(in));
            }
        } catch (MalformedHandshakeException e) {
            over = true;
            malformed(context, in, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            exceptionCaught(context, handshake.cause());
        } else {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!over && TlsFailure.isOne(cause)) {
            over = true;
            failed(context, TlsFailure.reason(cause), TlsFailure.words(cause));
        }
        Channels.close(context.channel());
    }
}
