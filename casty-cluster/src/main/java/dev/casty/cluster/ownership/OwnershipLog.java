package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Logs which actors move to and from this node. Moves that happen together are combined into one line. Runs on the
 * loop.
 */
public final class OwnershipLog {
    private static final long BATCH_NANOS = 1_000_000_000;
    /** More distinct lines than are expected within one batch. */
    private static final int MAX_LINES = 20;

    private static final int MAX_MOVES = 100;

    private static final String LOST = "gave up";

    private final Format format;
    private final StoreNetwork network;
    private final Loop loop;
    private final Logger log;
    /** The shards of the current batch, grouped by log line. A shard that can't be opened is lost again with each attempt. */
    private final Map<Line, Set<Shard>> batch = new LinkedHashMap<>();
    /** The most recent lines, kept for inspection. */
    private final Deque<LoggedChange> moves = new ArrayDeque<>();

    /** The text before and after the number of actors. */
    private record Line(String before, String after) {}

    /** Describes the actors of shards that have moved together. */
    @FunctionalInterface
    public interface Format {
        /** Returns the actors followed by the circumstances of the move, or nothing if the shards have no actors. */
        Optional<String> describe(List<Shard> shards, String circumstances);
    }

    OwnershipLog(Format format, StoreNetwork network, Loop loop, Logger log) {
        this.format = format;
        this.network = network;
        this.loop = loop;
        this.log = log;
    }

    /** Records that a shard has moved here. {@code from} is the previous owner, or 0 if the shard was released. */
    void acquired(Shard shard, long from) {
        add(
                new Line("runs", from == 0 ? "handed over by another node" : "previously on " + network.nameOf(from)),
                shard);
    }

    /** Records that a shard was handed over to a store's node, or to no particular node if {@code to} is 0. */
    void handedOver(Shard shard, long to) {
        add(new Line("gave", "to " + (to == 0 ? "the next node that needs them" : network.nameOf(to))), shard);
    }

    /** Records that this node has lost a shard. */
    void lost(Shard shard, String reason) {
        add(new Line(LOST, "because " + reason), shard);
    }

    private void add(Line line, Shard shard) {
        if (batch.isEmpty()) {
            loop.schedule(BATCH_NANOS, this::flush);
        }
        if (batch.size() < MAX_LINES || batch.containsKey(line)) {
            batch.computeIfAbsent(line, _ -> new LinkedHashSet<>()).add(shard);
        }
    }

    private void flush() {
        var lines = Map.copyOf(batch);
        batch.clear();
        lines.forEach((line, shards) -> format.describe(List.copyOf(shards), line.after())
                .ifPresent(actors -> write(line, network.ownName() + " " + line.before() + " " + actors)));
    }

    private void write(Line line, String text) {
        if (line.before().equals(LOST)) {
            log.warn("{}", text);
        } else {
            log.info("{}", text);
        }
        moves.addLast(new LoggedChange(loop.nanoTime(), text));
        if (moves.size() > MAX_MOVES) {
            moves.removeFirst();
        }
    }

    /** Returns the most recent moves, oldest first. */
    List<LoggedChange> moves() {
        return List.copyOf(moves);
    }
}
