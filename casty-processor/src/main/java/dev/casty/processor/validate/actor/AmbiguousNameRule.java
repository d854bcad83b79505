package dev.casty.processor.validate.actor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.AmbiguousName;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that each simple name of a generated class in an actor's signatures is unambiguous. */
public final class AmbiguousNameRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.ambiguousNames().stream().map(AmbiguousNameRule::ambiguous);
    }

    private static Violation ambiguous(AmbiguousName ambiguous) {
        return Violation.of(
                        Code.AMBIGUOUS_NAME,
                        ambiguous.origin(),
                        ambiguous.name() + " is ambiguous: it matches "
                                + ambiguous.candidates().size() + " generated classes")
                .because(ambiguous.candidates().stream()
                        .map(ClassName::canonicalName)
                        .toList())
                .help("use the qualified name, such as "
                        + ambiguous.candidates().get(0).canonicalName());
    }
}
