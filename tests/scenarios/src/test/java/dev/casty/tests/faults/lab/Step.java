package dev.casty.tests.faults.lab;

import java.time.Duration;

/**
 * A fault and its duration.
 *
 * @param kind the kind of fault
 * @param fault the fault to inject
 * @param hold its duration
 * @param lossy whether packets are dropped at the same time
 */
public record Step(Kind kind, Fault fault, Duration hold, boolean lossy) {
    private static final Fault LOSS = new Fault.Loss(Kind.LOSS_PERCENT);

    /** Injects the fault. */
    public void begin(Site site) {
        if (lossy) {
            LOSS.begin(site);
        }
        fault.begin(site);
    }

    /** Ends the fault. */
    public void end(Site site) {
        fault.end(site);
        if (lossy) {
            LOSS.end(site);
        }
    }

    @Override
    public String toString() {
        return "%s for %.1f s%s: %s".formatted(kind, hold.toMillis() / 1000.0, lossy ? " with loss" : "", fault);
    }
}
