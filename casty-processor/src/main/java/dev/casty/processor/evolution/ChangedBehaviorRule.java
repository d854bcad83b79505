package dev.casty.processor.evolution;

import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Verb;
import java.util.Optional;

/**
 * Finds a stored actor that may rely on rules which Casty doesn't have, because the schema file lacks this line:
 *
 * <pre>
 * shop.Account:defaults version 3
 * </pre>
 *
 * <p>The line has another number, or is missing, if the actor has run with other defaults.
 */
public record ChangedBehaviorRule(Evolution evolution) {
    /** Returns the line that an update adds. */
    public Optional<Fact> line() {
        return evolution.actor().durability() instanceof Durable
                ? Optional.of(new Fact(evolution.subject() + ":defaults", Verb.VERSION, "", "3"))
                : Optional.empty();
    }

    /** Returns the changes that nothing else would point out. */
    public Optional<Violation> check() {
        return line().filter(each -> isStored() && !evolution.recorded().facts().contains(each))
                .map(this::describe);
    }

    private boolean isStored() {
        return evolution.recorded().of(evolution.subject()).stream()
                .anyMatch(each -> each.verb() == Verb.KEEPS || each.verb() == Verb.SAVES);
    }

    private Violation describe(Fact line) {
        return Violation.of(
                        Code.CHANGED_BEHAVIOR,
                        evolution.origin(),
                        evolution.label() + " has run with other defaults, and these rules may change its results")
                .because(
                        "ctx.refuse, ReplyTo.fail, a failed stage and StepRefusedException roll back the changed"
                                + " fields",
                        "a rollback also discards the handler's deliveries, events, reminders, timers, children and"
                                + " callbacks",
                        "an overloaded actor rejects asks, which a caller that ignores their futures doesn't notice",
                        "a transaction's own SQL may miss a queued commit of its participants")
                .help(
                        "check the class against docs/reference/upgrading.md#changes-of-behavior;",
                        "then compile once with -Acasty.schema.update=true, or add this line to " + evolution.file()
                                + ":")
                .withSnippet(line.toString());
    }
}
