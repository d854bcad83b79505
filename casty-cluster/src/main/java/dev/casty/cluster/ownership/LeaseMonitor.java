package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Watches the leases of other nodes, and revokes those that have expired. */
final class LeaseMonitor {
    /** The factor by which other nodes wait longer than the lease duration, to tolerate clock drift. */
    private static final double MARGIN = 1.25;
    /** The number of polls per lease duration, which matches the renewal rate. */
    private static final int LOOKS = 4;

    private final Registers registers;
    private final Loop loop;
    private final long leaseNanos;
    private final Map<Subject, List<Consumer<Verdict>>> waiting = new HashMap<>();

    enum Verdict {
        OVER,
        HELD,
        UNKNOWN
    }

    private record Subject(long store, long tenure) {}

    /**
     * The observation of a lease that may be expiring.
     *
     * @param seen the last value of its register
     * @param since when that value was first seen
     * @param renewed whether a renewal has been seen during this observation
     * @param generation the generation in which the register was read
     */
    private record Watch(Subject subject, Register seen, long since, boolean renewed, long generation) {}

    LeaseMonitor(Registers registers, Loop loop, long leaseNanos) {
        this.registers = registers;
        this.loop = loop;
        this.leaseNanos = leaseNanos;
    }

    /** Returns how long other nodes must wait to be sure that a lease has expired. */
    static long expiryNanos(long leaseNanos) {
        return (long) (leaseNanos * MARGIN);
    }

    /** Watches a lease term, revokes it if it is not renewed, and reports the outcome. */
    void inspect(long store, long tenure, Consumer<Verdict> asker) {
        var subject = new Subject(store, tenure);
        var known = waiting.get(subject);
        if (known != null) {
            known.add(asker);
            return;
        }
        waiting.put(subject, new ArrayList<>(List.of(asker)));
        read(subject);
    }

    /** Revokes a store's current lease term if it is not renewed. */
    void inspectNewest(long store) {
        registers.read(Lease.register(store), register -> {
            if (register != null && !Lease.of(register).ended()) {
                inspect(store, Lease.of(register).tenure(), verdict -> {});
            }
        });
    }

    private void read(Subject subject) {
        registers.read(Lease.register(subject.store()), register -> {
            if (register == null) {
                tell(subject, Verdict.UNKNOWN);
            } else if (isOver(subject, register)) {
                tell(subject, Verdict.OVER);
            } else {
                watch(new Watch(subject, register, loop.nanoTime(), false, registers.generation()));
            }
        });
    }

    /** Polls the lease until it expires. A renewal restarts the wait. */
    private void watch(Watch watch) {
        long left = watch.since() + expiryNanos(leaseNanos) - loop.nanoTime();
        if (watch.generation() != registers.generation()) {
            tell(watch.subject(), Verdict.UNKNOWN);
        } else if (left <= 0) {
            end(watch.subject(), watch.seen());
        } else {
            loop.schedule(
                    Math.min(left, leaseNanos / LOOKS),
                    () -> registers.read(Lease.register(watch.subject().store()), register -> looked(watch, register)));
        }
    }

    private void looked(Watch watch, @Nullable Register register) {
        if (register == null || register.version() == watch.seen().version()) {
            watch(watch);
        } else if (isOver(watch.subject(), register)) {
            tell(watch.subject(), Verdict.OVER);
        } else if (watch.renewed()) {
            tell(watch.subject(), Verdict.HELD);
        } else {
            // One renewal may have been in flight when the node died. Only a second one proves that it is alive.
            watch(new Watch(watch.subject(), register, loop.nanoTime(), true, registers.generation()));
        }
    }

    private static boolean isOver(Subject subject, Register register) {
        var lease = Lease.of(register);
        return lease.tenure() != subject.tenure() || lease.ended();
    }

    private void end(Subject subject, Register seen) {
        var over = Lease.of(seen).over();
        registers.change(
                Lease.register(subject.store()),
                seen.version(),
                over.toBytes(),
                register -> tell(subject, verdict(subject, register)));
    }

    private static Verdict verdict(Subject subject, @Nullable Register register) {
        if (register == null) {
            return Verdict.UNKNOWN;
        }
        return isOver(subject, register) ? Verdict.OVER : Verdict.HELD;
    }

    private void tell(Subject subject, Verdict verdict) {
        var askers = waiting.remove(subject);
        if (askers != null) {
            askers.forEach(each -> each.accept(verdict));
        }
    }
}
