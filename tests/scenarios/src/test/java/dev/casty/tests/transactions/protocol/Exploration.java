package dev.casty.tests.transactions.protocol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of a breadth-first search through all states of a model.
 *
 * @param trace a shortest way to the violation; both are empty if there is none
 */
record Exploration(int states, String violation, List<String> trace) {
    private record Origin(@Nullable Origin previous, String step) {}

    private record Reached(State state, @Nullable Origin origin) {}

    static Exploration of(Model model) {
        var seen = new HashSet<>(Set.of(model.initial().pack()));
        var frontier = new ArrayDeque<>(List.of(new Reached(model.initial(), null)));
        for (var each = frontier.poll(); each != null; each = frontier.poll()) {
            var steps = new ArrayList<Model.Step>();
            model.addSteps(each.state(), new Model.Steps(each.state(), steps));
            var violation = model.violation(each.state(), steps);
            if (violation.isPresent()) {
                return new Exploration(seen.size(), violation.get(), traceTo(each));
            }
            for (var step : steps) {
                if (step.next().faults() <= model.maxFaults()
                        && seen.add(step.next().pack())) {
                    frontier.add(new Reached(step.next(), new Origin(each.origin(), step.name())));
                }
            }
        }
        return new Exploration(seen.size(), "", List.of());
    }

    private static List<String> traceTo(Reached end) {
        var trace = new ArrayList<String>();
        for (var each = end.origin(); each != null; each = each.previous()) {
            trace.addFirst(each.step());
        }
        return trace;
    }
}
