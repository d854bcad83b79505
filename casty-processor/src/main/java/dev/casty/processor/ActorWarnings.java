package dev.casty.processor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.read.IgnoredAnnotationReader;
import dev.casty.processor.read.UnpersistedChangeReader;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.report.Reporter;
import dev.casty.processor.validate.Warnings;
import java.util.List;
import javax.lang.model.element.TypeElement;

/** Reports the problems of an actor that don't prevent code generation. */
final class ActorWarnings {
    private ActorWarnings() {}

    static void report(Compilation compilation, TypeElement type, ActorModel actor, Reporter reporter) {
        reporter.warn(IgnoredAnnotationReader.read(compilation, type).stream()
                .map(Warnings::describe)
                .toList());
        for (var each : UnpersistedChangeReader.read(compilation, type, actor)) {
            if (each.isPrivateCopy()) {
                reporter.warn(List.of(Warnings.describe(each)));
            } else {
                // Sharing the caller's object may be deliberate, and a note doesn't fail a -Werror build.
                reporter.note(Warnings.describe(each));
            }
        }
    }
}
