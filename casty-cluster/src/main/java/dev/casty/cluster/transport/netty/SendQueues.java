package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.TransportCounters;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing frames for one node, queued per lane and written to the channel in batches. Any thread may add frames;
 * only the event loop writes them.
 */
final class SendQueues {
    /** The most bytes written per batch. More would queue in the channel, where urgent frames can't overtake. */
    static final int MAX_BATCH_BYTES = 64 * 1024;
    /** Frames up to this size are copied into the batch, because one large write is cheaper than many small ones. */
    private static final int MAX_COPIED_BYTES = 8 * 1024;

    /**
     * The capacity of a lane, which must hold at least two frames. If too small, bursts are dropped and retransmitted;
     * if too large, a slow peer uses more memory.
     */
    private static final int LANE_BYTES = 4 * 1024 * 1024;

    private static final int CONTROL_LANE_BYTES = 1024 * 1024;

    private final List<LaneQueue> lanes;
    private final LaneScheduler scheduler;
    private final TransportCounters counters;

    SendQueues(TransportCounters counters) {
        this.counters = counters;
        lanes = Lane.BY_NUMBER.stream()
                .map(lane -> new LaneQueue(lane, lane == Lane.CONTROL ? CONTROL_LANE_BYTES : LANE_BYTES))
                .toList();
        scheduler = new LaneScheduler(lanes.getFirst(), lanes.subList(1, lanes.size()));
    }

    /** Takes ownership of the frame. If its lane is full, releases it, counts the drop and returns false. */
    boolean offer(Lane lane, ByteBuf frame) {
        if (lanes.get(lane.number).offer(frame)) {
            return true;
        }
        frame.release();
        counters.dropped(lane).increment();
        return false;
    }

    boolean isEmpty() {
        for (var lane : lanes) {
            if (!lane.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Releases all queued frames and counts them as dropped. */
    void drop() {
        for (var lane : lanes) {
            int frames = 0;
            for (var frame = lane.poll(); frame != null; frame = lane.poll()) {
                frame.release();
                frames++;
            }
            counters.dropped(lane.lane).add(frames);
        }
    }

    /** Moves all queued frames to another endpoint. */
    void moveTo(Endpoint endpoint) {
        for (var lane : lanes) {
            for (var frame = lane.poll(); frame != null; frame = lane.poll()) {
                endpoint.send(lane.lane, frame);
            }
        }
    }

    /** Writes and flushes one batch. Returns whether frames remain and the channel is still writable. */
    boolean write(Channel channel) {
        if (!channel.isWritable()) {
            return false; // channelWritabilityChanged resumes writing
        }
        int bytes = 0;
        ByteBuf batch = null;
        for (var lane = scheduler.next(); lane != null && bytes < MAX_BATCH_BYTES; lane = scheduler.next()) {
            var frame = lane.poll();
            if (frame == null) {
                continue; // dropped by a sender that found that the loop had ended
            }
            int size = FrameHandler.HEADER_BYTES + frame.readableBytes();
            bytes += size;
            scheduler.charge(lane, size);
            counters.frame(lane.lane);
            batch = add(lane.lane, frame, batch == null ? newBatch(channel, size) : batch, channel);
        }
        if (batch != null) {
            Channels.write(channel, batch);
        }
        if (bytes > 0) {
            counters.bytesOut.addAndGet(bytes);
            channel.flush();
        }
        return channel.isWritable() && !isEmpty();
    }

    private ByteBuf newBatch(Channel channel, int first) {
        long waiting = first;
        for (var lane : lanes) {
            waiting += lane.bytes();
        }
        return channel.alloc().ioBuffer((int) Math.min(waiting, MAX_BATCH_BYTES));
    }

    /** Appends a frame and returns the batch, or null if a large frame forced the batch to be written. */
    private static @Nullable ByteBuf add(Lane lane, ByteBuf frame, ByteBuf batch, Channel channel) {
        int size = frame.readableBytes();
        FrameHandler.writeHeader(batch, size, lane);
        if (size <= MAX_COPIED_BYTES) {
            batch.writeBytes(frame, frame.readerIndex(), size);
            frame.release();
            return batch;
        }
        Channels.write(channel, batch);
        Channels.write(channel, frame);
        return null;
    }
}
