package dev.casty.cluster.authority.register;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * The set of Paxos voters (the founders), identified by their storage IDs. Consecutive configurations differ by one
 * voter, so their majorities always intersect.
 *
 * @param number 0 for the bootstrap configuration, incremented by each change
 * @param first the voters of the bootstrap configuration, carried along for nodes that have not completed the bootstrap
 * @param seats the target number of voters; a vacancy is filled with a node that has a journal
 * @param stores the current voters
 */
public record Charter(long number, List<Long> first, int seats, List<Long> stores) {
    /** The configuration before the bootstrap. */
    public static final Charter NONE = new Charter(-1, List.of(), 0, List.of());

    public Charter {
        first = List.copyOf(first);
        stores = List.copyOf(stores);
    }

    /** Returns the bootstrap configuration with the given voters. */
    public static Charter of(List<Long> founders) {
        return new Charter(0, founders, founders.size(), founders);
    }

    /** Returns a hash that identifies this configuration's bootstrap, or 0 before the bootstrap. */
    public long origin() {
        long hash = 0;
        for (long each : first) {
            hash = hash * 31 + each;
        }
        return hash;
    }

    boolean replaces(Charter other) {
        return number > other.number;
    }

    public int majority() {
        return stores.size() / 2 + 1;
    }

    /** Returns the next configuration with the voter added, or this configuration if it is already a voter. */
    public Charter with(long store) {
        if (stores.contains(store)) {
            return this;
        }
        var more = new ArrayList<>(stores);
        more.add(store);
        return new Charter(number + 1, first, seats, more);
    }

    /** Returns the next configuration with the voter removed, or this configuration if it is not a voter. */
    public Charter without(long store) {
        var fewer = stores.stream().filter(each -> each != store).toList();
        return fewer.equals(stores) ? this : new Charter(number + 1, first, seats, fewer);
    }

    public Charter seating(int changed) {
        return new Charter(number, first, changed, stores);
    }

    /** Returns whether this is a valid direct successor of the given configuration. */
    boolean mayFollow(Charter before) {
        return number == before.number + 1
                && !stores.isEmpty()
                && stores.size() <= ClusterConfig.MAX_FOUNDERS
                && Math.abs(stores.size() - before.stores.size()) == 1
                && (stores.containsAll(before.stores) || before.stores.containsAll(stores));
    }

    public void write(ByteBuf out) {
        Primitives.writeNumber(out, number);
        FoundingMessage.writeStores(out, first);
        out.writeByte(seats);
        FoundingMessage.writeStores(out, stores);
    }

    /** Reads a configuration from untrusted input. */
    public static Charter read(ByteBuf in) {
        long number = Primitives.readNumber(in);
        var first = FoundingMessage.readStores(in);
        int seats = Primitives.readByte(in);
        var stores = FoundingMessage.readStores(in);
        if (stores.isEmpty() || seats > ClusterConfig.MAX_FOUNDERS) {
            throw new MalformedException("expected 1 to " + ClusterConfig.MAX_FOUNDERS + " voters, but found "
                    + stores.size() + " with a target size of " + seats);
        }
        return new Charter(number, first, seats, stores);
    }
}
