package dev.casty.cluster.lease;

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
public final class LocalLease {
    private static final int RENEWALS_PER_LEASE = 4;
    private static final int RETRIES_PER_LEASE = 16;
    /** A shorter suspension is covered by the margin that other nodes add. */
    private static final long MIN_SUSPEND_NANOS = 50_000_000;

    private final long store;
    private final RegisterClient registers;
    private final Loop loop;
    private final long leaseNanos;
    private final Listener listener;
    private final StoreGeneration storeGeneration;
    /** Incremented by each acquisition, to cancel the callbacks of earlier ones. */
    private int attempt;

    private Lease lease = Lease.NONE;
    private long version;
    private volatile long validUntil;
    /** The machine's total suspended time when the last renewal was sent. */
    private volatile long sleptBefore;

    private volatile boolean resumeNoticed;
    private volatile boolean held;
    /** Whether this process has ever held the lease. */
    private volatile boolean everHeld;

    private boolean stopped;

    /** Notified on the loop when a lease term starts or ends. */
    public interface Listener {
        /** Called when a term has started. */
        void leaseAcquired();

        /** Called when the term has ended, and with it all ownership. */
        void leaseLost();
    }

    public LocalLease(
            long store,
            RegisterClient registers,
            Loop loop,
            long leaseNanos,
            StoreGeneration storeGeneration,
            Listener listener) {
        this.store = store;
        this.registers = registers;
        this.loop = loop;
        this.leaseNanos = leaseNanos;
        this.listener = listener;
        this.storeGeneration = storeGeneration;
        validUntil = loop.nanoTime();
    }

    /**
     * Acquires the lease in a new term, which ends the previous term and its ownership. No wait is needed, because any
     * other holder was an earlier process on this store.
     */
    public void acquire() {
        if (stopped) {
            return;
        }
        attempt++;
        if (held) {
            held = false;
            listener.leaseLost();
        }
        registers.read(Lease.register(store), unlessCancelled(register -> {
            if (register == null) {
                schedule(leaseNanos / RENEWALS_PER_LEASE, this::acquire);
            } else {
                write(register.version(), Lease.of(register).nextTerm());
            }
        }));
    }

    private Consumer<@Nullable Register> unlessCancelled(Consumer<@Nullable Register> task) {
        int current = attempt;
        return register -> {
            if (attempt == current && !stopped) {
                task.accept(register);
            }
        };
    }

    private void schedule(long nanos, Runnable task) {
        int current = attempt;
        loop.schedule(nanos, () -> {
            if (attempt == current && !stopped) {
                task.run();
            }
        });
    }

    private void write(long expectedVersion, Lease next) {
        int current = attempt;
        storeGeneration.advance(newest -> {
            if (attempt == current && !stopped) {
                send(expectedVersion, next.withStoreGeneration(newest));
            }
        });
    }

    private void send(long expectedVersion, Lease next) {
        long slept = loop.suspendedNanos();
        long sent = loop.nanoTime();
        registers.change(
                Lease.register(store),
                expectedVersion,
                next.toBytes(),
                unlessCancelled(register -> onWritten(expectedVersion, next, sent, slept, register)));
    }

    private void onWritten(long expectedVersion, Lease next, long sent, long slept, @Nullable Register register) {
        if (register != null && register.version() == expectedVersion + 1 && register.holds(next.toBytes())) {
            sleptBefore = slept;
            resumeNoticed = false;
            onRenewed(next, register.version(), sent);
        } else if (register == null && isHeld()) {
            // The outcome is unknown, but there may still be time to renew.
            reread();
        } else {
            acquire();
        }
    }

    private void reread() {
        registers.read(Lease.register(store), unlessCancelled(register -> {
            if (register == null) {
                schedule(leaseNanos / RETRIES_PER_LEASE, this::reread);
                return;
            }
            var found = Lease.of(register);
            if (found.term() != lease.term() || found.ended()) {
                acquire();
            } else {
                write(register.version(), found.renewed());
            }
        }));
    }

    private void onRenewed(Lease renewed, long newVersion, long sent) {
        lease = renewed;
        version = newVersion;
        validUntil = sent + leaseNanos;
        // Like the validity, the interval counts from the send. A slow renewal must not delay the next one as well.
        long renewAt = sent + leaseNanos / RENEWALS_PER_LEASE;
        schedule(Math.max(0, renewAt - loop.nanoTime()), () -> write(version, lease.renewed()));
        schedule(Math.max(0, validUntil - loop.nanoTime()), this::check);
        if (!held) {
            held = true;
            everHeld = true;
            listener.leaseAcquired();
        }
    }

    private void check() {
        if (!isHeld()) {
            acquire();
        }
    }

    /** Returns whether the lease is valid now. Thread-safe. */
    public boolean isHeld() {
        return held && loop.nanoTime() - validUntil < 0 && !wasSuspended();
    }

    /** Returns whether the machine was suspended, in which case another node may have revoked the lease. */
    private boolean wasSuspended() {
        if (loop.suspendedNanos() - sleptBefore < MIN_SUSPEND_NANOS) {
            return false;
        }
        if (!resumeNoticed) {
            resumeNoticed = true;
            loop.execute(this::check);
        }
        return true;
    }

    /** Returns whether this process has ever held the lease. Thread-safe. */
    public boolean wasHeld() {
        return everHeld;
    }

    /** Returns the time since the lease expired, or 0 if it is valid or was never held. Thread-safe. */
    public long nanosSinceExpiry() {
        return isHeld() || !everHeld ? 0 : Math.max(1, loop.nanoTime() - validUntil);
    }

    /** Returns the time until the lease expires, or 0 if it is not held. Thread-safe. */
    public long nanosLeft() {
        return held ? Math.max(0, validUntil - loop.nanoTime()) : 0;
    }

    public long term() {
        return lease.term();
    }

    /** Gives up the lease. This node must no longer serve any shard. */
    public void release(Runnable done) {
        stop();
        registers.change(Lease.register(store), version, lease.terminated().toBytes(), register -> done.run());
    }

    /** Stops renewing the lease. */
    public void stop() {
        stopped = true;
        held = false;
    }
}
