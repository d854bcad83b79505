package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.handshake.HandshakeFrame;
import dev.casty.cluster.transport.handshake.MalformedHandshakeException;
import dev.casty.cluster.transport.tls.TlsFailure;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.List;

/** The base class for both sides of the handshake, which decodes one handshake message from the peer. */
abstract class HandshakeHandler extends ByteToMessageDecoder {
    private boolean done;

    /** Called with the content of the peer's handshake message. */
    abstract void onMessage(ChannelHandlerContext context, ByteBuf content);

    /** Called if the peer sent something other than a valid handshake message. */
    abstract void onMalformed(ChannelHandlerContext context, ByteBuf in, String reason);

    /** Called if TLS failed before a handshake message arrived. The connection is closed afterwards. */
    abstract void onFailure(ChannelHandlerContext context, RefusalReason reason, String detail);

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (done) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            if (HandshakeFrame.isComplete(in)) {
                done = true;
                onMessage(context, HandshakeFrame.content(in));
            }
        } catch (MalformedHandshakeException e) {
            done = true;
            onMalformed(context, in, String.valueOf(e.getMessage()));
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
        if (!done && TlsFailure.isTlsFailure(cause)) {
            done = true;
            onFailure(context, TlsFailure.reason(cause), TlsFailure.describe(cause));
        }
        Channels.close(context.channel());
    }
}
