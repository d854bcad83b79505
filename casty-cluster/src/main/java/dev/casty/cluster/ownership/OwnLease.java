package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.transport.Loop;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and renews this node's lease, and tracks how long it remains valid. The holder counts from when it sent a
 * renewal, whereas other nodes count from when they saw it and wait longer. Clocks therefore need not be synchronized,
 * only run at about the same rate. If the machine was suspended, its clock may have stopped, so the lease counts as
 * expired.
 *
 * <p>Each acquisition cancels the callbacks of the previous one. Otherwise two acquisitions could both succeed, and
 * other nodes would see the later term and take over the shards that this node still serves under the earlier one.
 */
final class OwnLease {
    private static final int RENEWALS = 4;
    private static final int RETRIES = 16;
    /** A shorter suspension is covered by the margin that other nodes add. */
    private static final long NOTICED_NANOS = 50_000_000;

    private final long store;
    private final Registers registers;
    private final Loop loop;
    private final long leaseNanos;
    private final Listener listener;
    private final StoreAge age;
    /** Incremented by each acquisition, to cancel the callbacks of earlier ones. */
    private int run;

    private Lease lease = Lease.NONE;
    private long version;
    private volatile long holdsUntil;
    /** The machine's total suspended time when the last renewal was sent. */
    private volatile long sleptBefore;

    private volatile boolean woken;
    private volatile boolean held;
    /** Whether this process has ever held the lease. */
    private volatile boolean known;

    private boolean ended;

    /** Notified on the loop when a lease term starts or ends. */
    interface Listener {
        /** Called when a term has started. */
        void begun();

        /** Called when the term has ended, and with it all ownership. */
        void over();
    }

    OwnLease(long store, Registers registers, Loop loop, long leaseNanos, StoreAge age, Listener listener) {
        this.store = store;
        this.registers = registers;
        this.loop = loop;
        this.leaseNanos = leaseNanos;
        this.listener = listener;
        this.age = age;
        holdsUntil = loop.nanoTime();
    }

    /**
     * Acquires the lease in a new term, which ends the previous term and its ownership. No wait is needed, because any
     * other holder was an earlier process on this store.
     */
    void begin() {
        if (ended) {
            return;
        }
        run++;
        if (held) {
            held = false;
            listener.over();
        }
        registers.read(Lease.register(store), following(register -> {
            if (register == null) {
                after(leaseNanos / RENEWALS, this::begin);
            } else {
                write(register.version(), Lease.of(register).successor());
            }
        }));
    }

    private Consumer<@Nullable Register> following(Consumer<@Nullable Register> task) {
        int mine = run;
        return register -> {
            if (run == mine && !ended) {
                task.accept(register);
            }
        };
    }

    private void after(long nanos, Runnable task) {
        int mine = run;
        loop.schedule(nanos, () -> {
            if (run == mine && !ended) {
                task.run();
            }
        });
    }

    private void write(long over, Lease next) {
        int mine = run;
        age.grow(newest -> {
            if (run == mine && !ended) {
                send(over, next.at(newest));
            }
        });
    }

    private void send(long over, Lease next) {
        long slept = loop.sleptNanos();
        long sent = loop.nanoTime();
        registers.change(
                Lease.register(store),
                over,
                next.toBytes(),
                following(register -> written(over, next, sent, slept, register)));
    }

    private void written(long over, Lease next, long sent, long slept, @Nullable Register register) {
        if (register != null && register.version() == over + 1 && register.holds(next.toBytes())) {
            sleptBefore = slept;
            woken = false;
            holds(next, register.version(), sent);
        } else if (register == null && isHeld()) {
            // The outcome is unknown, but there may still be time to renew.
            readAgain();
        } else {
            begin();
        }
    }

    private void readAgain() {
        registers.read(Lease.register(store), following(register -> {
            if (register == null) {
                after(leaseNanos / RETRIES, this::readAgain);
                return;
            }
            var found = Lease.of(register);
            if (found.tenure() != lease.tenure() || found.ended()) {
                begin();
            } else {
                write(register.version(), found.renewed());
            }
        }));
    }

    private void holds(Lease now, long nowVersion, long sent) {
        lease = now;
        version = nowVersion;
        holdsUntil = sent + leaseNanos;
        after(leaseNanos / RENEWALS, () -> write(version, lease.renewed()));
        after(Math.max(0, holdsUntil - loop.nanoTime()), this::check);
        if (!held) {
            held = true;
            known = true;
            listener.begun();
        }
    }

    private void check() {
        if (!isHeld()) {
            begin();
        }
    }

    /** Returns whether the lease is valid now. Thread-safe. */
    boolean isHeld() {
        return held && loop.nanoTime() - holdsUntil < 0 && !hasSlept();
    }

    /** Returns whether the machine was suspended, in which case another node may have revoked the lease. */
    private boolean hasSlept() {
        if (loop.sleptNanos() - sleptBefore < NOTICED_NANOS) {
            return false;
        }
        if (!woken) {
            woken = true;
            loop.execute(this::check);
        }
        return true;
    }

    /** Returns whether this process has ever held the lease. Thread-safe. */
    boolean wasHeld() {
        return known;
    }

    /** Returns the time since the lease expired, or 0 if it is valid or was never held. Thread-safe. */
    long lackingNanos() {
        return isHeld() || !known ? 0 : Math.max(1, loop.nanoTime() - holdsUntil);
    }

    /** Returns the time until the lease expires, or 0 if it is not held. Thread-safe. */
    long nanosLeft() {
        return held ? Math.max(0, holdsUntil - loop.nanoTime()) : 0;
    }

    long number() {
        return lease.tenure();
    }

    /** Gives up the lease. This node must no longer serve any shard. */
    void resign(Runnable done) {
        stop();
        registers.change(Lease.register(store), version, lease.over().toBytes(), register -> done.run());
    }

    /** Stops renewing the lease. */
    void stop() {
        ended = true;
        held = false;
    }
}
