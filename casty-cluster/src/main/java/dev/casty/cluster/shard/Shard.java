package dev.casty.cluster.shard;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.storage.StableHash;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A group of sharded actors that has one owner, and one set of replicas unless the journal is shared. Each consistency
 * level has its own shards, so that a write which waits for all replicas doesn't delay one that needs only a quorum.
 *
 * @param consistency determines how many replicas must acknowledge a write
 * @param replicas the target number of replicas
 * @param number 0 to {@value #COUNT} - 1, followed by a range of the same size for singletons
 */
public record Shard(Consistency consistency, int replicas, int number) implements Comparable<Shard> {
    /** The number of shards for each consistency level and number of replicas. */
    public static final int COUNT = 1024;

    /** The number of shards in a shared journal. Each is one range of the journal, and moves in a single step. */
    static final int SHARED_COUNT = 256;

    /** The number of replicas that denotes a shared journal, which holds the only copy. */
    static final int SHARED = 1;

    private static final String SHARED_NAME = "shared/";

    public static final int MIN_REPLICAS = 2;

    public static final int MAX_REPLICAS = 7;

    /** The order is part of the wire protocol. */
    private static final List<Consistency> LEVELS = List.of(Consistency.ONE, Consistency.QUORUM, Consistency.ALL);

    public Shard {
        if (replicas < SHARED || replicas > MAX_REPLICAS || number < 0 || number >= 2 * COUNT) {
            throw new MalformedException("invalid shard " + number + " with " + replicas + " replicas");
        }
    }

    /** Returns the shard of a key, which is the same in every JVM. */
    static Shard of(Consistency consistency, int replicas, String key) {
        int count = replicas == SHARED ? SHARED_COUNT : COUNT;
        return new Shard(consistency, replicas, (int) Long.remainderUnsigned(StableHash.of(key), count));
    }

    /** Returns the shard of a singleton's key. Such shards contain only singletons. */
    static Shard ofSingleton(Consistency consistency, int replicas, String key) {
        return new Shard(
                consistency, replicas, COUNT + of(consistency, replicas, key).number());
    }

    /** Returns whether the shard contains singletons, and must therefore always have an owner. */
    public boolean isForSingletons() {
        return number >= COUNT;
    }

    /** Returns all shards of a shared journal, except those for singletons. */
    public static List<Shard> allShared() {
        return shared(0);
    }

    /** Returns the singleton shards of a shared journal. */
    public static List<Shard> allSharedForSingletons() {
        return shared(COUNT);
    }

    private static List<Shard> shared(int first) {
        return new Shard(Consistency.QUORUM, SHARED, first).group();
    }

    /** Returns the shards among which the keys of this one's scope are divided, in order. */
    public List<Shard> group() {
        int first = isForSingletons() ? COUNT : 0;
        return IntStream.range(first, first + (isShared() ? SHARED_COUNT : COUNT))
                .mapToObj(each -> new Shard(consistency, replicas, each))
                .toList();
    }

    /** Returns whether the shard's states are in a shared journal. */
    public boolean isShared() {
        return replicas == SHARED;
    }

    /** Returns the shard's range in a shared journal. */
    public int range() {
        return number;
    }

    /** Parses the output of {@link #toString}. */
    public static Shard parse(String text) {
        if (text.startsWith(SHARED_NAME)) {
            return new Shard(Consistency.QUORUM, SHARED, Integer.parseInt(text.substring(SHARED_NAME.length())));
        }
        var parts = text.split("[-/]", 3);
        return new Shard(
                Consistency.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                Integer.parseInt(parts[1]),
                Integer.parseInt(parts[2]));
    }

    /** Returns the size of a majority of the replicas. */
    public int quorum() {
        return replicas / 2 + 1;
    }

    /** Returns the number of replicas that must have a write before it is acknowledged. */
    public int requiredAcks() {
        return switch (consistency) {
            case ONE -> 1;
            case QUORUM -> quorum();
            case ALL -> replicas;
        };
    }

    /** Returns how many of the given number of replicas must be read in order to intersect every write quorum. */
    public int readQuorum(int stores) {
        return stores == 0 ? 0 : Math.max(1, stores - quorum() + 1);
    }

    public void write(ByteBuf out) {
        out.writeByte(LEVELS.indexOf(consistency)).writeByte(replicas).writeShort(number);
    }

    public static Shard read(ByteBuf in) {
        if (in.readableBytes() < 2 + Short.BYTES) {
            throw new MalformedException("expected a shard");
        }
        int level = Primitives.readByte(in);
        if (level >= LEVELS.size()) {
            throw new MalformedException("unknown consistency level " + level);
        }
        return new Shard(LEVELS.get(level), Primitives.readByte(in), in.readUnsignedShort());
    }

    @Override
    public int compareTo(Shard other) {
        // Not a Comparator chain, which is slow until it is fully compiled; every write looks up its shard.
        if (consistency != other.consistency) {
            return consistency.compareTo(other.consistency);
        }
        return replicas == other.replicas
                ? Integer.compare(number, other.number)
                : Integer.compare(replicas, other.replicas);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        // A record's own methods use method handles, which are slow until they are fully compiled.
        return other instanceof Shard that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
        return number + 2 * COUNT * replicas;
    }

    /** Returns a name such as {@code quorum-3/417} or {@code shared/17}. */
    @Override
    public String toString() {
        return isShared()
                ? SHARED_NAME + number
                : consistency.name().toLowerCase(Locale.ROOT) + "-" + replicas + "/" + number;
    }
}
