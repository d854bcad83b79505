package dev.casty.processor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.UnpersistedChange;
import dev.casty.processor.read.IgnoredAnnotationReader;
import dev.casty.processor.read.LateRefusalReader;
import dev.casty.processor.read.UninheritedAnnotationReader;
import dev.casty.processor.read.UnpersistedChangeReader;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Suppressions;
import dev.casty.processor.report.Reporter;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.RecoveryWarnings;
import dev.casty.processor.validate.SagaWarnings;
import dev.casty.processor.validate.SensitiveWarnings;
import dev.casty.processor.validate.Warnings;
import dev.casty.processor.validate.actor.LocalMessageRule;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

/** Reports the problems of an actor that don't prevent code generation. */
final class ActorWarnings {
    private ActorWarnings() {}

    static void report(Compilation compilation, TypeElement type, ActorModel actor, Reporter reporter) {
        reporter.warn(IgnoredAnnotationReader.read(compilation, type).stream()
                .map(Warnings::describe)
                .toList());
        warn(reporter, type, UninheritedAnnotationReader.read(type).stream().map(Warnings::describe));
        for (var each : UnpersistedChangeReader.read(compilation, type, actor)) {
            if (each.reason() != UnpersistedChange.Reason.CALLERS_OBJECT) {
                reporter.warn(List.of(Warnings.describe(each)));
            } else {
                // Sharing the caller's object may be deliberate, and a note doesn't fail a -Werror build.
                reporter.note(Warnings.describe(each));
            }
        }
    }

    /** Reports the problems that would only add noise to an actor with errors. */
    static void reportForValid(Compilation compilation, TypeElement type, ActorModel actor, Reporter reporter) {
        warn(reporter, type, SagaWarnings.of(actor.steps()));
        warn(reporter, type, SensitiveWarnings.of(actor));
        warn(
                reporter,
                type,
                LateRefusalReader.read(compilation, type, actor).stream().map(Warnings::describe));
        if (compilation.isClustered()) {
            warn(reporter, type, new LocalMessageRule().check(actor));
        }
        if (actor.durability() instanceof Durable durable) {
            warn(reporter, type, durable.hazards().stream().map(RecoveryWarnings::describe));
        }
    }

    /** Prints the warnings that are suppressed neither where they point nor on the actor. */
    private static void warn(Reporter reporter, TypeElement actor, Stream<Violation> warnings) {
        reporter.warn(warnings.filter(each -> Stream.of(each.origin().element(), actor)
                        .noneMatch(element ->
                                Suppressions.covers(element, each.code().toString())))
                .toList());
    }
}
