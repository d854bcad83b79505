package dev.casty.tests.classes;

import dev.casty.tests.classes.Verdict.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Counts verdicts by diagnostic, by kind of violation and by risky feature or holder. */
final class Tally implements Consumer<Verdict> {
    final List<Violation> violations = new ArrayList<>();
    int equal;
    int rejected;
    long recoveredSnapshots;
    long recoveredChanges;

    private final Map<String, Integer> diagnostics = new TreeMap<>();
    private final Map<String, Integer> kinds = new TreeMap<>();
    private final Map<String, Map<String, Integer>> features = new TreeMap<>();

    @Override
    public void accept(Verdict verdict) {
        var outcome = switch (verdict) {
            case Verdict.Equal same -> {
                equal++;
                recoveredSnapshots += same.recoveredSnapshots();
                recoveredChanges += same.recoveredChanges();
                yield "equal";
            }
            case Verdict.Rejected reported -> {
                rejected++;
                reported.diagnostics().forEach(each -> diagnostics.merge(each, 1, Integer::sum));
                yield String.join(" and ", reported.diagnostics());
            }
            case Violation violation -> {
                violations.add(violation);
                kinds.merge(violation.kind().name(), 1, Integer::sum);
                yield violation.kind().name();
            }
        };
        var special = verdict.program().blueprint().features().stream()
                .filter(each -> each.isRisky() || each.hasHolder())
                .toList();
        if (special.size() < 2) {
            var name = special.isEmpty() ? "none" : special.getFirst().name();
            features.computeIfAbsent(name, key -> new TreeMap<>()).merge(outcome, 1, Integer::sum);
        }
    }

    @Override
    public String toString() {
        return """
            %d classes: %d equal to the plain object, %d rejected, %d violations
            The equal ones recovered %d snapshots and %d changes.
            Rejected, by diagnostic:
            %sViolations, by kind:
            %sClasses with at most one risky feature or holder, by that feature:
            %s\
            """.formatted(
                        equal + rejected + violations.size(),
                        equal,
                        rejected,
                        violations.size(),
                        recoveredSnapshots,
                        recoveredChanges,
                        lines(diagnostics),
                        lines(kinds),
                        lines(features));
    }

    private static String lines(Map<String, ?> counts) {
        var text = new StringBuilder();
        counts.forEach((name, count) -> text.append("  %-28s %s\n".formatted(name, count)));
        return text.toString();
    }
}
