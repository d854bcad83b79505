package dev.casty.processor.validate.actor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.ExceptionModel;
import dev.casty.processor.model.ExceptionModel.Refusal;
import dev.casty.processor.model.type.SerializationProblem;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that each declared refusal is unchecked, and can be recreated on another node or from a stored reply. */
public final class RefusalRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.refusals().stream().flatMap(each -> check(each, actor));
    }

    private static Stream<Violation> check(Refusal refusal, ActorModel actor) {
        var label = actor.formatter().label(refusal.name());
        return switch (refusal.kind()) {
            case VALID -> refusal.classes().stream().flatMap(each -> checkSerializable(each, refusal, actor));
            case CHECKED ->
                invalid(
                        refusal,
                        "the refusal " + label + " must extend RuntimeException",
                        "ask throws a refusal as it is, and declares no checked exceptions",
                        "refuse with a subclass of RuntimeException");
            case TOO_GENERAL ->
                invalid(
                        refusal,
                        label + " must not be a refusal",
                        "it includes failures of Casty, which must be retried or supervised",
                        "declare an exception class of your own");
            case HIDDEN ->
                invalid(
                        refusal,
                        "the refusal " + label + " must be accessible in the actor's package",
                        "generated code refers to it",
                        "make " + label + " package-private or public");
        };
    }

    private static Stream<Violation> invalid(Refusal refusal, String problem, String reason, String help) {
        return Stream.of(Violation.of(Code.INVALID_REFUSAL, refusal.origin(), problem)
                .because(reason)
                .help(help));
    }

    private static Stream<Violation> checkSerializable(ClassName name, Refusal refusal, ActorModel actor) {
        var label = actor.formatter().label(name);
        var error = Violation.of(
                Code.UNSERIALIZABLE_REFUSAL, refusal.origin(), "the refusal " + label + " is not serializable");
        var model = actor.exceptions().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
        if (model.isEmpty()) {
            return Stream.of(error.because("generated code can't read all of its fields and pass them to a constructor")
                    .help(
                            "give it an accessible constructor with a parameter of the same name and type for each",
                            "field, and an accessor for each private field;",
                            "or write a codec, and add @EncodedBy(" + name.simpleName() + "Codec.class) to the actor"));
        }
        return problems(model.get(), label, actor)
                .limit(1)
                .map(problem -> error.because(problem.reason(), problem.path()).help(problem.help()));
    }

    private static Stream<SerializationProblem> problems(ExceptionModel exception, String label, ActorModel actor) {
        var check = actor.serializability();
        return actor.types().shape(exception.name()) instanceof TypeShape.Custom
                ? check.problems(label, exception.name()).stream()
                : exception.parts().stream()
                        .flatMap(each -> check.problems(label + "." + each.name(), each.type()).stream());
    }
}
