package dev.casty.processor.validate.operation;

import com.palantir.javapoet.AnnotationSpec;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DidYouMean;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks that each operation of a behavior repeats one that the actor class declares. */
public final class RepeatedOperationRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.behaviors().stream()
                .flatMap(each -> each.operations().stream())
                .flatMap(each -> check(each, actor).stream());
    }

    private static Optional<Violation> check(Operation repeated, ActorModel actor) {
        var declared = actor.operations().operations().stream()
                .filter(each -> each.name().equals(repeated.name()))
                .findFirst();
        if (declared.isEmpty()) {
            return Optional.of(unknown(repeated, actor));
        }
        return hasSameArguments(repeated, declared.get())
                ? ignoredAnnotation(repeated, declared.get()).map(each -> ignored(each, repeated, declared.get()))
                : Optional.of(differs(repeated, declared.get(), actor));
    }

    private static Violation unknown(Operation repeated, ActorModel actor) {
        var names =
                actor.operations().operations().stream().map(Operation::name).toList();
        var suggestion = DidYouMean.nearest(repeated.name(), names)
                .map(each -> "; did you mean " + each + "?")
                .orElse("");
        return Violation.of(
                        Code.NOT_IN_PROTOCOL,
                        repeated.origin(),
                        actor.label() + " has no operation " + repeated.name() + suggestion)
                .because("callers don't know the current behavior, so the actor class declares every operation")
                .help(
                        "add it to " + actor.label() + ", with what it does in the initial behavior;",
                        "or, if the method handles a message class, name that class, as in @On(Paid.class)");
    }

    private static boolean hasSameArguments(Operation one, Operation other) {
        return one.arguments().size() == other.arguments().size()
                && IntStream.range(0, one.arguments().size()).allMatch(at -> {
                    var left = one.arguments().get(at);
                    var right = other.arguments().get(at);
                    return left.name().equals(right.name()) && left.type().equals(right.type());
                });
    }

    private static Violation differs(Operation repeated, Operation declared, ActorModel actor) {
        return Violation.of(
                        Code.ARGUMENTS_DIFFER,
                        repeated.origin(),
                        repeated.label() + " takes " + arguments(repeated, actor) + ", but " + declared.label()
                                + " takes " + arguments(declared, actor))
                .help("use the same names and types, in the same order; only the context and a ReplyTo may differ");
    }

    private static String arguments(Operation operation, ActorModel actor) {
        return operation.arguments().stream()
                .map(each -> actor.formatter().label(each.type()) + " " + each.name())
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Returns an annotation of the stored form that only the behavior has, and that would therefore have no effect. */
    private static Optional<AnnotationSpec> ignoredAnnotation(Operation repeated, Operation declared) {
        var ofArguments = IntStream.range(0, repeated.arguments().size())
                .boxed()
                .flatMap(at -> missingIn(
                        declared.arguments().get(at).annotations(),
                        repeated.arguments().get(at).annotations()));
        return Stream.concat(missingIn(declared.annotations(), repeated.annotations()), ofArguments)
                .findFirst();
    }

    private static Stream<AnnotationSpec> missingIn(List<AnnotationSpec> declared, List<AnnotationSpec> repeated) {
        return repeated.stream().filter(each -> !declared.contains(each));
    }

    private static Violation ignored(AnnotationSpec annotation, Operation repeated, Operation declared) {
        var name = "@" + TypeNames.of(annotation.type());
        return Violation.of(
                        Code.ARGUMENTS_DIFFER,
                        repeated.origin(),
                        repeated.label() + " has a " + name + " that " + declared.label() + " lacks")
                .because("the actor class alone determines how an operation is stored")
                .help("move " + name + " to " + declared.label());
    }
}
