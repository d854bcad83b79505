package dev.casty.runtime.classfile.initial;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** A node in a graph of dependencies, such as a field or a variable. It is at least as variable as everything that flows into it. */
final class Value {
    private final List<Value> dependents = new ArrayList<>();
    private Variability variability = Variability.FIXED;

    Variability variability() {
        return variability;
    }

    void flowsInto(Value dependent) {
        dependents.add(dependent);
        dependent.raiseTo(variability);
    }

    void raiseTo(Variability level) {
        var pending = new ArrayDeque<>(List.of(this));
        while (!pending.isEmpty()) {
            var each = pending.remove();
            if (each.variability.compareTo(level) < 0) {
                each.variability = level;
                pending.addAll(each.dependents);
            }
        }
    }
}
