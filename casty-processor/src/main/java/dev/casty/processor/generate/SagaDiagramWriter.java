package dev.casty.processor.generate;

import dev.casty.processor.model.SagaModel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Draws a saga as a Mermaid flowchart: solid arrows lead through its steps, and dotted ones through their undo methods. */
public final class SagaDiagramWriter {
    private SagaDiagramWriter() {}

    public static String write(SagaModel saga) {
        var lines = new ArrayList<>(List.of(
                "s_[\"" + saga.declaration().label() + ": "
                        + saga.starts().getFirst().method().name() + "\"]",
                "undone([undone])"));
        var previous = "s_";
        var lastUndo = "undone";
        for (var step : saga.steps()) {
            var id = "s_" + step.name();
            var label = step.name() + (step.isRetired() ? " (retired)" : "");
            lines.add(id
                    + (step.kind() == SagaModel.Kind.STEP
                            ? "[\"" + label + "\"]"
                            : "{{\"" + step.kind().word() + " " + label + "\"}}"));
            lines.add(previous + " -->"
                    + (step.when() == null ? "" : "|if " + step.when().name() + "|") + " " + id);
            if (!step.isOptional() && step.kind() != SagaModel.Kind.SLEEP) {
                lines.add(id + " -.->|"
                        + (step.timeout() == null
                                ? "refused"
                                : "refused, or after " + step.timeout().text()) + "| " + lastUndo);
            }
            if (step.undo() != null) {
                lines.add("u_" + step.name() + "[\"" + step.undo().name() + "\"] -.-> " + lastUndo);
                lastUndo = "u_" + step.name();
            }
            previous = id;
        }
        lines.add(previous + " --> completed([completed])");
        return lines.stream().collect(Collectors.joining("\n    ", "flowchart TD\n    ", "\n"));
    }
}
