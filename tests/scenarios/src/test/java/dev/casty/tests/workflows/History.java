package dev.casty.tests.workflows;

import dev.casty.tests.workflows.Trouble.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** What has happened to one run, as seen from outside its saga. */
final class History {
    private static final int MAX_LINES = 200;

    final Run run;

    /** The steps whose awaited message was accepted by the saga, or by a durable actor that delivers it. */
    final Set<String> accepted = new HashSet<>();
    /** The steps at which the saga could go neither forward nor back, and the operator decided. */
    final Set<String> resolved = new HashSet<>();

    /** The steps of which any node has begun an attempt since the first node of a cluster got the second release. */
    final Set<String> attemptedSinceRollout = new HashSet<>();

    final Set<Oracle.Wait> waits = new HashSet<>();

    boolean isStarted;
    boolean startedOnSecondRelease;
    /** Whether a {@code Cancel}, an {@code Abort} or a rejecting message was sent. */
    boolean isOpposed;

    boolean hasAcceptedCancel;

    /** Whether an earlier run under the same key may have left an unsettled report. */
    boolean inheritsReport;

    private final Supplier<Duration> clock;
    private final List<String> lines = new ArrayList<>();
    private final Map<Trouble, Duration> firstStrikes = new HashMap<>();
    private boolean hasTransientTroubles = true;
    private boolean hasRefusals = true;

    History(Run run, Supplier<Duration> clock) {
        this.run = run;
        this.clock = clock;
    }

    /** Returns whether the run meets such a trouble now. */
    boolean strikes(String target, Kind kind) {
        for (var each : run.troubles()) {
            if (each.target().equals(target) && each.kind() == kind && isActive(each)) {
                firstStrikes.putIfAbsent(each, clock.get());
                note(target + " " + kind);
                return true;
            }
        }
        return false;
    }

    private boolean isActive(Trouble trouble) {
        if (trouble.kind() != Kind.FAILS && trouble.kind() != Kind.LOSES_RESPONSES) {
            return hasRefusals;
        }
        var now = clock.get();
        return hasTransientTroubles
                && now.minus(firstStrikes.getOrDefault(trouble, now)).toMillis() < trouble.millis();
    }

    /** Returns whether a target whose name begins like this has refused. */
    boolean wasRefusedBy(String prefix) {
        return firstStrikes.keySet().stream()
                .anyMatch(each -> each.target().startsWith(prefix)
                        && each.kind() != Kind.FAILS
                        && each.kind() != Kind.LOSES_RESPONSES);
    }

    void endTransientTroubles() {
        hasTransientTroubles = false;
    }

    void endRefusals() {
        hasRefusals = false;
    }

    void note(String text) {
        if (lines.size() < MAX_LINES) {
            lines.add("%8d ms  %s".formatted(clock.get().toMillis(), text));
        }
    }

    @Override
    public String toString() {
        return run + "\n" + String.join("\n", lines);
    }
}
