package dev.casty.cluster.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds out whether tenures of others are over, and ends those that were not renewed for longer than they hold. */
final class LeaseMonitor {
    /** How much longer others wait: clocks that differ by less in speed do no harm. */
    private static final double MARGIN = 1.25;
    /** So often in the time of a lease it is looked whether it was renewed: as often as that is done. */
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
     * A lease that may not be renewed any more.
     *
     * @param seen what its register held
     * @param since when that was seen first
     * @param renewed whether it was renewed meanwhile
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

    /** Ends a tenure if it is not renewed, and says what became of it. */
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

    /** Ends the tenure that a store has now if it is not renewed. */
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

    /** Waits until a lease is over that is not renewed, and looks now and then whether it was: then it counts from there. */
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
            // One renewal may have been under way when its node died; who renews twice lives.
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
