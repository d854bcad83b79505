package dev.casty.processor.generate;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Draws a saga as a Mermaid flowchart. Solid arrows lead through its steps. Dotted ones lead through their undo methods, or
 * past the point of no return to an operator.
 */
public final class SagaDiagramWriter {
    private final List<Step> points;
    private final List<String> lines = new ArrayList<>();
    private String previous = "s_";
    private String lastUndo = "undone";

    /** A point of no return with a condition leaves both of these true. */
    private boolean mayBeUndone = true;

    private boolean mayBePastPoint;

    private SagaDiagramWriter(SagaModel saga) {
        points = SagaModel.pointsOfNoReturn(saga.steps());
        lines.add("s_[\"" + saga.declaration().label() + ": "
                + saga.starts().getFirst().method().name() + "\"]");
        lines.add("undone([undone])");
    }

    public static String write(SagaModel saga) {
        var writer = new SagaDiagramWriter(saga);
        saga.steps().forEach(writer::add);
        writer.lines.add(writer.previous + " --> completed([completed])");
        return writer.lines.stream().collect(Collectors.joining("\n    ", "flowchart TD\n    ", "\n"));
    }

    private void add(Step step) {
        var id = "s_" + step.name();
        lines.add(id
                + (step.kind() == SagaModel.Kind.STEP
                        ? "[\"" + label(step) + "\"]"
                        : "{{\"" + step.kind().word() + " " + label(step) + "\"}}"));
        lines.add(previous + " -->"
                + (step.when() == null ? "" : "|if " + step.when().name() + "|") + " " + id);
        if (!step.isOptional() && step.kind() != SagaModel.Kind.SLEEP) {
            addFailures(step, id);
        }
        if (step.undo() != null && mayBeUndone) {
            lines.add("u_" + step.name() + "[\"" + step.undo().name() + "\"] -.-> " + lastUndo);
            lastUndo = "u_" + step.name();
        }
        if (points.contains(step)) {
            mayBePastPoint = true;
            mayBeUndone &= !step.isAlwaysRun();
        }
        previous = id;
    }

    private String label(Step step) {
        if (step.isRetired()) {
            return step.name()
                    + step.replacement()
                            .map(each -> " (replaced by " + each + ")")
                            .orElse(" (retired)");
        }
        return step.name() + (points.contains(step) ? " (point of no return)" : "");
    }

    private void addFailures(Step step, String id) {
        var failure = step.timeout() == null
                ? "refused"
                : "refused, or after " + step.timeout().text();
        if (mayBeUndone) {
            lines.add(id + " -.->|" + (points.contains(step) ? "failed without effect" : failure) + "| " + lastUndo);
        }
        if (mayBePastPoint || points.contains(step)) {
            lines.add(id + " -.->|" + (mayBePastPoint ? failure : "may have taken effect")
                    + "| operator([waits for an operator])");
        }
    }
}
