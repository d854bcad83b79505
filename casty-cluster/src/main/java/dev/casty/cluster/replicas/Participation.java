package dev.casty.cluster.replicas;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's startup readiness and founder replacement, which exist only once the node takes part in shard
 * ownership, and supplies defaults until then. Confined to the event loop unless stated otherwise.
 */
public final class Participation {
    private volatile @Nullable FounderSeats seats;
    private volatile @Nullable Arrival arrival;

    Participation() {}

    void arrive(Arrival arriving) {
        arrival = arriving;
        arriving.begin();
    }

    void sit(FounderSeats begun) {
        seats = begun;
        begun.begin();
    }

    /** Returns whether this node has just started and is about to take part in shard ownership. Thread-safe. */
    public boolean isArriving() {
        var arriving = arrival;
        return arriving != null && arriving.isUnderWay();
    }

    /** Returns how many founders this node considers alive. Thread-safe. */
    public int liveFounders() {
        var known = seats;
        return known == null ? 0 : known.live();
    }

    /** Replaces the founders that are down, and reports whether all founders are then alive. */
    public void replaceFounders(Consumer<Boolean> done) {
        var known = seats;
        if (known == null) {
            done.accept(false);
        } else {
            known.replaceAway(done);
        }
    }

    /** Like {@link #replaceFounders(Consumer)}, and also changes the number of founders. */
    public void replaceFounders(int number, Consumer<Boolean> done) {
        var known = seats;
        if (known == null) {
            done.accept(false);
        } else {
            known.replaceAway(number, done);
        }
    }

    /** Hands this node's founder seat, if it has one, to a node that stays, if there is one. */
    void giveSeat(Runnable given) {
        var known = seats;
        if (known == null) {
            given.run();
        } else {
            known.give(given);
        }
    }

    void stop() {
        var known = seats;
        if (known != null) {
            known.stop();
        }
        var arriving = arrival;
        if (arriving != null) {
            arriving.stop();
        }
    }
}
