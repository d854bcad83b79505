package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.runtime.actor.event.Hazards;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Selects the commits that get a {@link StateAudit}. Each class earns credit with its commits and spends it on the bytes
 * that its audits encode, so the average cost of a commit doesn't grow with the state. Thread-safe.
 */
public final class StateAudits {
    private static final int INITIAL_BYTES = 16 << 10;
    private static final int BYTES_PER_COMMIT = 16;

    /** In production, one in this many commits earns credit, so that threads rarely write to the shared counter. */
    private static final int SAMPLING_INTERVAL = 1_024;

    private final Map<Class<?>, AtomicInteger> credits = new ConcurrentHashMap<>();
    private final Hazards hazards;
    private final boolean isProduction;

    public StateAudits(Hazards hazards, boolean isProduction) {
        this.hazards = hazards;
        this.isProduction = isProduction;
    }

    <A> void afterChange(TrackedState<A> state, A actor, List<Behavior> stack) {
        var credit = credits.get(actor.getClass()); // computeIfAbsent may lock even if the key is present
        if (credit == null) {
            credit = credits.computeIfAbsent(actor.getClass(), _ -> new AtomicInteger(INITIAL_BYTES));
        }
        if (credit.get() > 0) {
            credit.addAndGet(-BYTES_PER_COMMIT - new StateAudit(hazards, actor.getClass()).run(state, actor, stack));
        } else if (!isProduction || ThreadLocalRandom.current().nextInt(SAMPLING_INTERVAL) == 0) {
            credit.addAndGet(BYTES_PER_COMMIT);
        }
    }
}
