package dev.casty.cluster.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Inspects the first byte of an inbound connection, and either starts TLS or refuses the peer in plaintext. */
final class TlsGate extends ByteToMessageDecoder {
    /** The first byte of a TLS handshake (RFC 8446 §5.1). */
    private static final int HANDSHAKE = 22;

    private final Tls tls;
    private boolean over;

    TlsGate(Tls tls) {
        this.tls = tls;
    }

    static boolean isTls(ByteBuf in) {
        return in.isReadable() && in.getUnsignedByte(in.readerIndex()) == HANDSHAKE;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!over && isTls(in)) {
            context.pipeline().replace(this, "tls", tls.accepting(context.alloc()));
        } else {
            in.skipBytes(in.readableBytes());
            refuse(context);
        }
    }

    private void refuse(ChannelHandlerContext context) {
        if (!over) {
            over = true;
            context.pipeline().get(AcceptHandshake.class).refuseInClear(context);
        }
    }
}
