package dev.casty.processor.evolution;

import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Verb;
import java.util.stream.Stream;

/** Checks that no schedule disappears unnoticed, because a renamed one starts again without its progress. */
record ScheduleNameRule(Evolution evolution) {
    Stream<Violation> check() {
        return evolution.removed(evolution.subject(), evolution.subject(), Verb.SCHEDULES).stream()
                .map(each -> Violation.of(
                                Code.REMOVED,
                                evolution.origin(),
                                evolution.label() + " no longer has the schedule " + each.name()
                                        + ", whose progress is stored under that name")
                        .because(
                                "under another name, it would skip the times that it has missed, and could run twice"
                                        + " during a rollout",
                                evolution.quoted(each))
                        .help(
                                "restore the name;",
                                "if the schedule has been removed, or has moved to another class, delete the line from "
                                        + evolution.file()));
    }
}
