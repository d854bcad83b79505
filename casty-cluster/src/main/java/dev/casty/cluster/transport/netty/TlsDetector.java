package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.tls.Tls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Inspects the first byte of an inbound connection, and either starts TLS or refuses the peer in plaintext. */
final class TlsDetector extends ByteToMessageDecoder {
    /** The first byte of a TLS handshake (RFC 8446 §5.1). */
    private static final int HANDSHAKE = 22;

    private final Tls tls;
    private boolean refused;

    TlsDetector(Tls tls) {
        this.tls = tls;
    }

    static boolean isTls(ByteBuf in) {
        return in.isReadable() && in.getUnsignedByte(in.readerIndex()) == HANDSHAKE;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!refused && isTls(in)) {
            context.pipeline().replace(this, "tls", tls.accepting(context.alloc()));
        } else {
            in.skipBytes(in.readableBytes());
            refuse(context);
        }
    }

    private void refuse(ChannelHandlerContext context) {
        if (!refused) {
            refused = true;
            context.pipeline().get(AcceptHandshake.class).refusePlaintext(context);
        }
    }
}
