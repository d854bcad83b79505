package dev.casty.cluster.sharedjournal.admission;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Lane;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Buffers the frames of peers that have not been admitted yet. Senders would repeat them eventually, so holding them
 * only speeds up joining, and anything beyond the limits is dropped.
 */
final class Applicants {
    private static final int MAX_PEERS = 256;
    private static final int MAX_FRAMES_PER_PEER = 64;
    private static final int MAX_BYTES = 4 << 20;

    private final Map<Peer, Applicant> waiting = new LinkedHashMap<>();
    private int bytes;

    record HeldFrame(Lane lane, ByteBuf content) {}

    private record Applicant(long sinceNanos, List<HeldFrame> frames) {}

    /** Keeps a copy of a frame, and returns whether its sender is a new applicant. */
    boolean hold(Peer from, Lane lane, ByteBuf frame, long nowNanos) {
        boolean isNew = !waiting.containsKey(from);
        if (isNew && waiting.size() >= MAX_PEERS) {
            return false;
        }
        var frames = waiting.computeIfAbsent(from, _ -> new Applicant(nowNanos, new ArrayList<>()))
                .frames();
        if (frames.size() < MAX_FRAMES_PER_PEER && bytes + frame.readableBytes() <= MAX_BYTES) {
            bytes += frame.readableBytes();
            frames.add(new HeldFrame(lane, Unpooled.wrappedBuffer(ByteBufUtil.getBytes(frame))));
        }
        return isNew;
    }

    /** Removes an applicant, and returns its frames in the order of their arrival. */
    List<HeldFrame> remove(Peer peer) {
        var applicant = waiting.remove(peer);
        var frames = applicant == null ? List.<HeldFrame>of() : applicant.frames();
        frames.forEach(each -> bytes -= each.content().readableBytes());
        return frames;
    }

    List<Peer> all() {
        return List.copyOf(waiting.keySet());
    }

    List<Peer> waitingSinceBefore(long nanos) {
        return waiting.entrySet().stream()
                .filter(each -> each.getValue().sinceNanos() - nanos < 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
