package dev.casty.cluster.lease;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Watches the leases of other nodes, and revokes those that have expired. */
public final class LeaseMonitor {
    /** The factor by which other nodes wait longer than the lease duration, to tolerate clock drift. */
    private static final double MARGIN = 1.25;
    /** The number of polls per lease duration, which matches the renewal rate. */
    private static final int POLLS_PER_LEASE = 4;

    private final RegisterClient registers;
    private final Loop loop;
    private final long leaseNanos;
    private final Map<LeaseTerm, List<Consumer<LeaseStatus>>> waiting = new HashMap<>();

    public enum LeaseStatus {
        ENDED,
        HELD,
        UNKNOWN
    }

    private record LeaseTerm(long store, long term) {}

    /**
     * The observation of a lease that may be expiring.
     *
     * @param seen the last value of its register
     * @param since when that value was first seen
     * @param renewed whether a renewal has been seen during this observation
     * @param generation the generation in which the register was read
     */
    private record ExpiryWatch(LeaseTerm leaseTerm, Register seen, long since, boolean renewed, long generation) {}

    public LeaseMonitor(RegisterClient registers, Loop loop, long leaseNanos) {
        this.registers = registers;
        this.loop = loop;
        this.leaseNanos = leaseNanos;
    }

    /** Returns how long other nodes must wait to be sure that a lease has expired. */
    public static long expiryNanos(long leaseNanos) {
        return (long) (leaseNanos * MARGIN);
    }

    /** Watches a lease term, revokes it if it is not renewed, and reports the outcome. */
    public void revokeIfExpired(long store, long term, Consumer<LeaseStatus> callback) {
        var leaseTerm = new LeaseTerm(store, term);
        var callbacks = waiting.computeIfAbsent(leaseTerm, _ -> new ArrayList<>());
        callbacks.add(callback);
        if (callbacks.size() == 1) {
            read(leaseTerm);
        }
    }

    /** Revokes a store's current lease term if it is not renewed. */
    public void revokeCurrentIfExpired(long store) {
        registers.read(Lease.register(store), register -> {
            if (register != null && !Lease.of(register).ended()) {
                revokeIfExpired(store, Lease.of(register).term(), status -> {});
            }
        });
    }

    private void read(LeaseTerm leaseTerm) {
        registers.read(Lease.register(leaseTerm.store()), register -> {
            if (register == null) {
                complete(leaseTerm, LeaseStatus.UNKNOWN);
            } else if (hasEnded(leaseTerm, register)) {
                complete(leaseTerm, LeaseStatus.ENDED);
            } else {
                watch(new ExpiryWatch(leaseTerm, register, loop.nanoTime(), false, registers.generation()));
            }
        });
    }

    /** Polls the lease until it expires. A renewal restarts the wait. */
    private void watch(ExpiryWatch watch) {
        long remaining = watch.since() + expiryNanos(leaseNanos) - loop.nanoTime();
        if (watch.generation() != registers.generation()) {
            complete(watch.leaseTerm(), LeaseStatus.UNKNOWN);
        } else if (remaining <= 0) {
            revoke(watch.leaseTerm(), watch.seen());
        } else {
            loop.schedule(
                    Math.min(remaining, leaseNanos / POLLS_PER_LEASE),
                    () -> registers.read(
                            Lease.register(watch.leaseTerm().store()), register -> onPolled(watch, register)));
        }
    }

    private void onPolled(ExpiryWatch watch, @Nullable Register register) {
        if (register == null || register.version() == watch.seen().version()) {
            watch(watch);
        } else if (hasEnded(watch.leaseTerm(), register)) {
            complete(watch.leaseTerm(), LeaseStatus.ENDED);
        } else if (watch.renewed()) {
            complete(watch.leaseTerm(), LeaseStatus.HELD);
        } else {
            // One renewal may have been in flight when the node died. Only a second one proves that it is alive.
            watch(new ExpiryWatch(watch.leaseTerm(), register, loop.nanoTime(), true, registers.generation()));
        }
    }

    private static boolean hasEnded(LeaseTerm leaseTerm, Register register) {
        var lease = Lease.of(register);
        return lease.term() != leaseTerm.term() || lease.ended();
    }

    private void revoke(LeaseTerm leaseTerm, Register seen) {
        var revoked = Lease.of(seen).terminated();
        registers.change(
                Lease.register(leaseTerm.store()),
                seen.version(),
                revoked.toBytes(),
                register -> complete(leaseTerm, status(leaseTerm, register)));
    }

    private static LeaseStatus status(LeaseTerm leaseTerm, @Nullable Register register) {
        if (register == null) {
            return LeaseStatus.UNKNOWN;
        }
        return hasEnded(leaseTerm, register) ? LeaseStatus.ENDED : LeaseStatus.HELD;
    }

    private void complete(LeaseTerm leaseTerm, LeaseStatus status) {
        var callbacks = waiting.remove(leaseTerm);
        if (callbacks != null) {
            callbacks.forEach(each -> each.accept(status));
        }
    }
}
