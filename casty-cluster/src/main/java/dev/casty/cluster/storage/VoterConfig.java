package dev.casty.cluster.storage;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The set of voters (the founders), identified by their storage IDs. Consecutive configurations differ by one voter, so
 * their majorities always intersect. Nodes announce it to each other, so a node of any kind must be able to read it.
 *
 * @param number 0 for the bootstrap configuration, incremented by each change
 * @param initialVoters the voters of the bootstrap configuration, carried along for nodes that have not completed the
 *     bootstrap
 * @param targetSize the target number of voters; a vacancy is filled with a node that has a journal
 * @param voters the current voters
 */
public record VoterConfig(long number, List<Long> initialVoters, int targetSize, List<Long> voters) {
    /** The configuration before the bootstrap. */
    public static final VoterConfig NONE = new VoterConfig(-1, List.of(), 0, List.of());

    public VoterConfig {
        initialVoters = List.copyOf(initialVoters);
        voters = List.copyOf(voters);
    }

    /** Returns the bootstrap configuration with the given voters. */
    public static VoterConfig of(List<Long> founders) {
        return new VoterConfig(0, founders, founders.size(), founders);
    }

    /** Returns a hash that identifies this configuration's bootstrap, or 0 before the bootstrap. */
    public long bootstrapId() {
        long hash = 0;
        for (long each : initialVoters) {
            hash = hash * 31 + each;
        }
        return hash;
    }

    public boolean isNewerThan(VoterConfig other) {
        return number > other.number;
    }

    public int majority() {
        return voters.size() / 2 + 1;
    }

    /** Returns the next configuration with the voter added, or this configuration if it is already a voter. */
    public VoterConfig with(long store) {
        if (voters.contains(store)) {
            return this;
        }
        var more = new ArrayList<>(voters);
        more.add(store);
        return new VoterConfig(number + 1, initialVoters, targetSize, more);
    }

    /** Returns the next configuration with the voter removed, or this configuration if it is not a voter. */
    public VoterConfig without(long store) {
        var fewer = voters.stream().filter(each -> each != store).toList();
        return fewer.equals(voters) ? this : new VoterConfig(number + 1, initialVoters, targetSize, fewer);
    }

    public VoterConfig withTargetSize(int newSize) {
        return new VoterConfig(number, initialVoters, newSize, voters);
    }

    /** Returns whether this is a valid direct successor of the given configuration. */
    public boolean isSuccessorOf(VoterConfig previous) {
        return number == previous.number + 1
                && !voters.isEmpty()
                && voters.size() <= ClusterConfig.MAX_FOUNDERS
                && Math.abs(voters.size() - previous.voters.size()) == 1
                && (voters.containsAll(previous.voters) || previous.voters.containsAll(voters));
    }

    public void write(ByteBuf out) {
        Primitives.writeVarint(out, number);
        Primitives.writeLongs(out, initialVoters);
        out.writeByte(targetSize);
        Primitives.writeLongs(out, voters);
    }

    /** Reads a configuration from untrusted input. */
    public static VoterConfig read(ByteBuf in) {
        long number = Primitives.readVarint(in);
        var initialVoters = readStores(in);
        int targetSize = Primitives.readByte(in);
        var voters = readStores(in);
        if (voters.isEmpty() || targetSize > ClusterConfig.MAX_FOUNDERS) {
            throw new MalformedException("expected 1 to " + ClusterConfig.MAX_FOUNDERS + " voters, but found "
                    + voters.size() + " with a target size of " + targetSize);
        }
        return new VoterConfig(number, initialVoters, targetSize, voters);
    }

    public static List<Long> readStores(ByteBuf in) {
        return readList(in, Primitives::readLong);
    }

    /** Reads a list with at most one element for each founder. */
    public static <T> List<T> readList(ByteBuf in, Function<ByteBuf, T> element) {
        int size = Primitives.readByte(in);
        if (size > ClusterConfig.MAX_FOUNDERS) {
            throw new MalformedException(
                    "expected at most " + ClusterConfig.MAX_FOUNDERS + " founders, but found " + size);
        }
        return List.copyOf(Primitives.readList(in, size, element));
    }
}
