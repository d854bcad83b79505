package dev.casty.tests.workflows;

import dev.casty.saga.StepId;
import dev.casty.saga.StepInterceptor;
import dev.casty.tests.workflows.Trouble.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Injects the troubles of each run into its saga, its accounts and the booking service, and keeps its history. */
public final class Troubles implements StepInterceptor {
    private final Supplier<Duration> clock;
    private final Map<String, History> histories = new LinkedHashMap<>();
    private final Map<String, History> latestByKey = new HashMap<>();
    private boolean isSecondReleaseRunning;

    /** A refusal by an account or by the booking service. */
    public static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Declined(String message) {
            super(message, null, false, false);
        }
    }

    /** A failure that is worth retrying. */
    static final class Unavailable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unavailable(String message) {
            super(message, null, false, false);
        }
    }

    Troubles(Supplier<Duration> clock) {
        this.clock = clock;
    }

    public static String undoOf(String target) {
        return "undo of " + target;
    }

    void secondReleaseIsRunning() {
        isSecondReleaseRunning = true;
    }

    History add(Run run) {
        var history = new History(run, clock);
        histories.put(run.id(), history);
        latestByKey.put(run.key(), history);
        return history;
    }

    @Override
    public void before(StepId id, boolean isUndo) {
        var key = id.saga().replaceAll("^[^-]*-|/.*", "");
        var step = id.step().replace(SagaShape.MOVED, "");
        var history = Objects.requireNonNull(latestByKey.get(key), key);
        if (isSecondReleaseRunning && !isUndo) {
            history.attemptedSinceRollout.add(step);
        }
        enter(history.run.id(), isUndo ? undoOf(step) : step);
    }

    /** Throws if the target fails or refuses before it takes effect. */
    public void enter(String run, String target) {
        if (strikes(run, target, Kind.FAILS)) {
            throw new Unavailable(target + " is down");
        } else if (strikes(run, target, Kind.REFUSES)) {
            throw new Declined(target + " is declined");
        }
        history(run).note(target + " runs");
    }

    boolean strikes(String run, String target, Kind kind) {
        return history(run).strikes(target, kind);
    }

    private History history(String run) {
        return Objects.requireNonNull(histories.get(run), run);
    }
}
