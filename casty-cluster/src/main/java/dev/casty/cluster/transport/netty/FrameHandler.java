package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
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
    static final int HEADER_BYTES = 4;

    private static final int HEARTBEATS_PER_TIMEOUT = 3;

    private final TransportContext transport;
    private final Endpoint endpoint;
    private final Connection connection;
    private boolean rejected;

    private FrameHandler(TransportContext transport, Endpoint endpoint, Connection connection) {
        this.transport = transport;
        this.endpoint = endpoint;
        this.connection = connection;
    }

    /** Replaces the handshake handler with a frame handler, and offers the connection to its endpoint. */
    static void install(
            ChannelHandlerContext handshake, TransportContext transport, Endpoint endpoint, Connection connection) {
        long idleNanos = transport.settings.idleTimeout().toNanos();
        handshake
                .pipeline()
                .addLast(new IdleStateHandler(idleNanos, idleNanos / HEARTBEATS_PER_TIMEOUT, 0, TimeUnit.NANOSECONDS))
                .addLast(new FrameHandler(transport, endpoint, connection));
        endpoint.adopt(connection);
        handshake.pipeline().remove(handshake.handler());
    }

    static void writeHeader(ByteBuf out, int length, Lane lane) {
        out.writeMedium(length).writeByte(lane.number);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (message instanceof ByteBuf bytes) {
            transport.counters.bytesIn.addAndGet(bytes.readableBytes());
        }
        super.channelRead(context, message);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        while (!rejected && connection.isOpen() && in.readableBytes() >= HEADER_BYTES) {
            int length = in.getUnsignedMedium(in.readerIndex());
            int lane = in.getUnsignedByte(in.readerIndex() + HEADER_BYTES - 1);
            if (length > Transport.MAX_FRAME || lane >= Lane.BY_NUMBER.size() || (length == 0 && lane != 0)) {
                reject("expected frames of 1 to " + Transport.MAX_FRAME + " bytes in lanes 0 to "
                        + (Lane.BY_NUMBER.size() - 1));
            } else if (in.readableBytes() < HEADER_BYTES + length) {
                return;
            } else {
                in.skipBytes(HEADER_BYTES);
                received(Lane.BY_NUMBER.get(lane), in.readSlice(length));
            }
        }
        if (rejected) {
            in.skipBytes(in.readableBytes());
        }
    }

    private void received(Lane lane, ByteBuf frame) {
        transport.counters.frame(lane);
        if (frame.isReadable() && !transport.isBlocked(connection.peer().address())) {
            transport.notifyReceiver(receiver -> receiver.received(connection.peer(), lane, frame));
        }
    }

    /** Closes the connection after a protocol violation. */
    void reject(String reason) {
        rejected = true;
        transport.counters.malformed.incrementAndGet();
        transport.complaints.about(
                "malformed",
                "closed the connection with " + connection.peer().address() + ", which violated the protocol: "
                        + reason);
        connection.close();
    }

    /** Counts leftover bytes, which are either a truncated frame or arrived after the close. */
    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.isReadable() && !rejected) {
            transport.counters.truncated.incrementAndGet();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        endpoint.lost(connection);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        endpoint.wake();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent idle) {
            if (idle.state() == IdleState.READER_IDLE) {
                connection.close();
            } else if (!transport.isBlocked(connection.peer().address())) {
                sendHeartbeat(context);
            }
        } else {
            super.userEventTriggered(context, event);
        }
    }

    private static void sendHeartbeat(ChannelHandlerContext context) {
        var frame = context.alloc().ioBuffer(HEADER_BYTES);
        writeHeader(frame, 0, Lane.CONTROL);
        Channels.write(context.channel(), frame);
        context.flush();
    }

    /** I/O errors are routine, so they are not logged. {@link #channelInactive} handles the loss. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        connection.close();
    }
}
