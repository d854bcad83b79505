package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.TransportCounters;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;

/** Utilities for configuring, writing to and closing the Netty channels between nodes. */
final class Channels {
    private Channels() {}

    static void configure(Channel channel, TransportSettings settings, TransportCounters counters) {
        counters.open.incrementAndGet();
        channel.closeFuture().addListener(closed -> counters.open.decrementAndGet());
        var config = channel.config();
        config.setOption(ChannelOption.TCP_NODELAY, true);
        config.setOption(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                Math.toIntExact(
                        Math.min(Integer.MAX_VALUE, settings.handshakeTimeout().toMillis())));
        config.setWriteBufferWaterMark(
                new WriteBufferWaterMark(SendQueues.MAX_BATCH_BYTES / 2, SendQueues.MAX_BATCH_BYTES));
    }

    /** Writes without a future. A failure surfaces in the channel's pipeline. */
    static void write(Channel channel, ByteBuf bytes) {
        var _ = channel.write(bytes, channel.voidPromise());
    }

    /** Closes without waiting for the result. */
    static void close(Channel channel) {
        var _ = channel.close();
    }
}
