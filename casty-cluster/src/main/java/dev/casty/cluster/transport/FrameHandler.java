package dev.casty.cluster.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decodes the frames of an established connection, sends heartbeats, and closes the connection when it goes silent.
 *
 * <p>A frame is a 3-byte length, a 1-byte lane number and the payload. An empty {@link Lane#CONTROL} frame is a
 * heartbeat.
 */
final class FrameHandler extends ByteToMessageDecoder {
    static final int HEAD = 4;

    private static final int SIGNS_OF_LIFE = 3;

    private final TransportContext shared;
    private final Link link;
    private final Connection connection;
    private boolean rejected;

    private FrameHandler(TransportContext shared, Link link, Connection connection) {
        this.shared = shared;
        this.link = link;
        this.connection = connection;
    }

    /** Replaces the handshake handler with a frame handler, and offers the connection to its endpoint. */
    static void follow(ChannelHandlerContext handshake, TransportContext shared, Link link, Connection connection) {
        long silence = shared.settings.silence().toNanos();
        handshake
                .pipeline()
                .addLast(new IdleStateHandler(silence, silence / SIGNS_OF_LIFE, 0, TimeUnit.NANOSECONDS))
                .addLast(new FrameHandler(shared, link, connection));
        link.adopt(connection);
        handshake.pipeline().remove(handshake.handler());
    }

    static void writeHead(ByteBuf out, int length, Lane lane) {
        out.writeMedium(length).writeByte(lane.number);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (message instanceof ByteBuf bytes) {
            shared.counters.bytesIn.addAndGet(bytes.readableBytes());
        }
        super.channelRead(context, message);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        while (!rejected && connection.isOpen() && in.readableBytes() >= HEAD) {
            int length = in.getUnsignedMedium(in.readerIndex());
            int lane = in.getUnsignedByte(in.readerIndex() + HEAD - 1);
            if (length > Transport.MAX_FRAME || lane >= Lane.BY_NUMBER.size() || length == 0 && lane != 0) {
                reject("expected frames of 1 to " + Transport.MAX_FRAME + " bytes in lanes 0 to "
                        + (Lane.BY_NUMBER.size() - 1));
            } else if (in.readableBytes() < HEAD + length) {
                return;
            } else {
                in.skipBytes(HEAD);
                received(Lane.BY_NUMBER.get(lane), in.readSlice(length));
            }
        }
        if (rejected) {
            in.skipBytes(in.readableBytes());
        }
    }

    private void received(Lane lane, ByteBuf frame) {
        shared.counters.frame(lane);
        if (frame.isReadable() && !shared.cut().dropsFrom(connection.peer().address())) {
            shared.tell(receiver -> receiver.received(connection.peer(), lane, frame));
        }
    }

    /** Closes the connection after a protocol violation. */
    void reject(String why) {
        rejected = true;
        shared.counters.malformed.incrementAndGet();
        shared.complaints.about(
                "malformed",
                "closed the connection with " + connection.peer().address() + ", which violated the protocol: " + why);
        connection.close();
    }

    /** Counts leftover bytes, which are either a truncated frame or arrived after the close. */
    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.isReadable() && !rejected) {
            shared.counters.truncated.incrementAndGet();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        link.lost(connection);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        link.wake();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent idle) {
            if (idle.state() == IdleState.READER_IDLE) {
                connection.close();
            } else if (!shared.cut().severs(connection.peer().address())) {
                signOfLife(context);
            }
        } else {
            super.userEventTriggered(context, event);
        }
    }

    private static void signOfLife(ChannelHandlerContext context) {
        var frame = context.alloc().ioBuffer(HEAD);
        writeHead(frame, 0, Lane.CONTROL);
        Channels.write(context.channel(), frame);
        context.flush();
    }

    /** I/O errors are routine, so they are not logged. {@link #channelInactive} handles the loss. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        connection.close();
    }
}
