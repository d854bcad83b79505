package dev.casty.processor.evolution;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Verb;
import java.util.LinkedHashMap;
import java.util.List;

/** Checks that a saga keeps the steps at which stored sagas may be, with their kinds and in their order. */
final class SagaRule {
    private SagaRule() {}

    static List<Violation> check(Evolution evolution) {
        var names = evolution.actor().steps().stream().map(SagaModel.Step::name).toList();
        var violations = new LinkedHashMap<String, Violation>();
        for (var known : evolution.recorded().parts(evolution.subject(), Verb.RUNS)) {
            // The type is the kind of step, such as "await after car".
            var words = List.of(known.type().split(" ", -1));
            int index = names.indexOf(known.name());
            if (index < 0) {
                violations.putIfAbsent(
                        known.name(),
                        stranding(
                                        evolution,
                                        known,
                                        evolution.actor().steps().stream()
                                                .findFirst()
                                                .map(each ->
                                                        each.body().method().origin())
                                                .orElseGet(evolution::origin),
                                        "was removed")
                                .help(
                                        "if it was renamed, add @StableName(\"" + known.name() + "\") to its method;",
                                        "otherwise keep it and mark it @Retired, so that running sagas finish it and"
                                                + " later ones skip it.",
                                        "Once no running saga is at or past it, delete the lines that mention it from "
                                                + evolution.file()));
                continue;
            }
            var step = evolution.actor().steps().get(index);
            boolean isMoved = words.size() > 1 && names.indexOf(words.getLast()) > index;
            if (isMoved || !step.kind().word().equals(words.getFirst())) {
                violations.putIfAbsent(
                        known.name(),
                        stranding(
                                        evolution,
                                        known,
                                        step.body().method().origin(),
                                        isMoved
                                                ? "was moved before " + words.getLast()
                                                : "is now a @" + step.kind().annotation() + " method")
                                .help(
                                        "keep the step as it was and mark it @Retired, and add its replacement under"
                                                + " another name;",
                                        "if no saga is running, delete the line from " + evolution.file()));
            }
        }
        return List.copyOf(violations.values());
    }

    private static Violation stranding(Evolution evolution, Fact known, Origin origin, String change) {
        return Violation.of(
                        Code.STRANDED_SAGA,
                        origin,
                        "the step " + known.name() + " " + change + ", but sagas may be running")
                .because(evolution.quoted(known));
    }
}
