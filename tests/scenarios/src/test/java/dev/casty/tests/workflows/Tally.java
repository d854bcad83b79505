package dev.casty.tests.workflows;

import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.classes.Diagnostic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the outcomes of runs, the reasons for which they waited, and what they have exercised. */
final class Tally {
    final List<Finding> findings = new ArrayList<>();
    int completed;
    int undone;
    int waited;

    private int classes;
    private final Map<String, Integer> waits = new TreeMap<>();
    private final Map<String, Integer> violations = new TreeMap<>();
    private final Map<String, Integer> runs = new TreeMap<>();
    private final Map<String, Integer> features = new TreeMap<>();
    private final Map<String, Integer> warnings = new TreeMap<>();

    void add(SagaShape saga) {
        classes++;
        count(features, "second release: " + saga.change().kind());
        for (var step : saga.steps()) {
            count(features, step.work());
            step.traits().forEach(each -> count(features, each));
        }
    }

    /** Counts a run that has ended correctly. */
    void add(Script script, History history, Outcome outcome) {
        if (outcome.status().phase() == Phase.COMPLETED) {
            completed++;
        } else {
            undone++;
        }
        waited += history.waits.isEmpty() ? 0 : 1;
        history.waits.forEach(each -> count(waits, each));
        count(runs, "on " + script.topology());
        countRunIf(!history.resolved.isEmpty(), "resolved by " + history.run.decision());
        countRunIf(history.hasAcceptedCancel, "accepted Cancel or Abort");
        countRunIf(!outcome.deadLetters().isEmpty(), "dead-lettered a message");
        countRunIf(history.startedOnSecondRelease != outcome.isOnSecondRelease(), "began before a deployment");
        countRunIf(!script.waves().getFirst().runs().contains(history.run), "second under its key");
    }

    void add(Finding finding) {
        findings.add(finding);
        count(violations, finding.kind());
    }

    void addWarnings(List<Diagnostic> diagnostics) {
        diagnostics.forEach(each -> each.code().ifPresent(code -> count(warnings, code)));
    }

    private void countRunIf(boolean holds, String what) {
        if (holds) {
            count(runs, what);
        }
    }

    private static void count(Map<String, Integer> counts, Object key) {
        counts.merge(key.toString(), 1, Integer::sum);
    }

    @Override
    public String toString() {
        return """
            %d classes: %d runs completed, %d undone, %d violations
            %d of the correct runs waited for an operator first: %s
            Violations: %s
            Correct runs: %s
            Steps and changes: %s
            Compiler warnings: %s
            """.formatted(
                classes, completed, undone, findings.size(), waited, waits, violations, runs, features, warnings);
    }
}
