package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that an actor can be generated for a saga. That actor is then validated like any other. */
public final class SagaValidator {
    private static final ClassName RETRY = ClassName.get("dev.casty.annotation", "Retry");
    private static final Set<ClassName> TIMES = Set.of(ClassName.get(Duration.class), ClassName.get(Instant.class));

    private final SagaModel saga;
    private final List<Violation> violations = new ArrayList<>();

    private SagaValidator(SagaModel saga) {
        this.saga = saga;
    }

    public static List<Violation> validate(SagaModel saga) {
        var validator = new SagaValidator(saga);
        validator.checkClass();
        validator.violations.addAll(new ReservedMethodCheck(saga).errors());
        var names = new HashSet<String>();
        var messages = new HashSet<TypeName>();
        saga.starts().forEach(each -> validator.checkReceiver(each, "@Start", messages));
        saga.steps().forEach(each -> validator.check(each, names, messages));
        saga.ends().forEach(validator::checkEnd);
        if (validator.violations.isEmpty()) {
            saga.unannotated().forEach(validator::checkUsed);
            new SagaReplacementCheck(saga.steps()).check().forEach(validator.violations::add);
            validator.checkUndoMethods();
        }
        return validator.violations;
    }

    public static Violation misplaced(String annotation, Origin origin) {
        return annotation.equals("Limit")
                ? Violation.of(Code.INVALID_LIMIT, origin, "@Limit has no effect on this method")
                        .help("put it on an @On method, or on a step or an undo method of a saga")
                : Violation.of(Code.INVALID_STEP, origin, "@" + annotation + " has no effect outside a saga")
                        .help("declare the method in a class with @Saga");
    }

    private void checkClass() {
        var declaration = saga.declaration();
        if (declaration.kind() != Declaration.Kind.CLASS
                || declaration.inner()
                || !declaration.typeParameters().isEmpty()
                || declaration.effectiveVisibility() == Visibility.PRIVATE
                || saga.isFinal()) {
            invalidClass(
                    "the generated actor must be able to extend it",
                    "declare it as an abstract class that is not private, generic or inner");
        } else if (saga.isAnnotated("Actor")) {
            invalidClass("it is an @Actor", "remove @Actor, which @Saga implies");
        } else if (!saga.isAnnotated("Keyed")) {
            invalidClass("it has no key", "annotate it with @Keyed");
        } else if (saga.constructors().size() != 1
                || saga.constructors().getFirst().visibility() == Visibility.PRIVATE) {
            invalidClass(
                    "it must have one constructor, which is not private", "declare one constructor that takes the key");
        } else if (saga.starts().size() != 1
                || saga.ends().size() > 1
                || saga.steps().isEmpty()) {
            invalidClass(
                    "it must have one @Start method, at least one step, and at most one @End method",
                    "declare them in the class itself");
        }
    }

    private void invalidClass(String reason, String help) {
        violations.add(Violation.about(Code.INVALID_SAGA, saga.declaration(), "cannot be a saga: " + reason)
                .help(help));
    }

    private void check(SagaModel.Step step, Set<String> names, Set<TypeName> messages) {
        var body = step.body();
        if (!step.name().matches("[A-Za-z][A-Za-z0-9_]*") || !names.add(step.identifier())) {
            invalid(
                    body,
                    "its name \"" + step.name()
                            + "\" is taken, or is not made of ASCII letters, digits and underscores",
                    "rename it, or give it another @StableName");
            return;
        }
        switch (step.kind()) {
            case STEP -> checkWorker(body, "@Step");
            case AWAIT -> checkReceiver(body, "@Await", messages);
            case SLEEP ->
                checkGetter(
                        body,
                        TIMES.contains(body.method().returnType()),
                        "a @Sleep method",
                        "a Duration or an Instant");
        }
        var timeout = step.timeout();
        if (timeout != null && !timeout.duration().isPositive()) {
            invalid(
                    body,
                    "its timeout is \"" + timeout.text() + "\"",
                    "use a positive duration, such as \"10m\" or \"3d\"");
        }
        if (step.isPointOfNoReturn() && (step.undo() != null || step.isOptional())) {
            invalid(
                    body,
                    "a point of no return can't " + (step.isOptional() ? "be optional" : "have an undo method"),
                    "remove either pointOfNoReturn or " + (step.isOptional() ? "optional" : "undo"));
        }
        resolve(step.undo(), "undo").ifPresent(each -> checkWorker(each, "undo"));
        resolve(step.when(), "when")
                .ifPresent(each -> checkGetter(
                        each, each.method().returnType().equals(TypeName.BOOLEAN), "a when method", "a boolean"));
    }

    private Optional<SagaModel.SagaMethod> resolve(SagaModel.@Nullable Reference reference, String element) {
        if (reference != null && reference.candidates().size() != 1) {
            violations.add(Violation.of(
                            Code.UNKNOWN_SAGA_METHOD,
                            reference.origin(),
                            element + " names " + reference.name() + ", but "
                                    + saga.declaration().label() + " declares "
                                    + (reference.candidates().isEmpty() ? "no" : "more than one")
                                    + " method with that name")
                    .help("declare exactly one method " + reference.name() + " in "
                            + saga.declaration().label()));
            return Optional.empty();
        }
        return Optional.ofNullable(reference).map(each -> each.candidates().getFirst());
    }

    private void checkWorker(SagaModel.SagaMethod worker, String what) {
        if (!isProcedure(worker) || !worker.messages().isEmpty()) {
            invalid(
                    worker,
                    "it doesn't have the form of " + (what.equals("undo") ? "an undo" : "a " + what) + " method",
                    "declare a void method that is not private, static or generic, and takes only a StepId, a "
                            + saga.context().simpleName() + " and @Provided parameters");
        } else if (worker.settings().stream()
                .anyMatch(each -> each.members().containsKey("maxAttempts")
                        || each.members().containsKey("timeLimit"))) {
            invalid(
                    worker,
                    "its @Retry has a limit, which would have no effect",
                    "remove maxAttempts and timeLimit; a step is given up after @Step(timeout = ...), and an undo"
                            + " method never");
        }
    }

    /** Finds a forgotten {@code @Step} or {@code undo}, without which the saga would silently skip the work. */
    private void checkUsed(SagaModel.SagaMethod each) {
        var name = each.method().name();
        boolean hasWorkerForm = isProcedure(each)
                && each.messages().isEmpty()
                && !each.method().parameters().isEmpty();
        if (hasWorkerForm
                && saga.steps().stream()
                        .map(SagaModel.Step::undo)
                        .noneMatch(undo -> undo != null && undo.candidates().contains(each))) {
            violations.add(Violation.of(
                            Code.INVALID_STEP,
                            each.method().origin(),
                            name + " has the form of a step, but is neither a step nor an undo method")
                    .help("annotate it with @Step, name it in @Step(undo = ...), or make it private if it is"
                            + " a helper"));
        }
    }

    /** A point of no return with a condition covers no later step, because even a shared condition can change between the two. */
    private void checkUndoMethods() {
        saga.steps().stream()
                .takeWhile(each -> !(each.isPointOfNoReturn() && each.isAlwaysRun()))
                .filter(each -> each.lacksUndo() && !each.isRetired() && !each.isPointOfNoReturn())
                .forEach(each -> missingUndo(each).ifPresent(violations::add));
    }

    private Optional<Violation> missingUndo(SagaModel.Step step) {
        return saga.steps().stream()
                .skip(saga.steps().indexOf(step) + 1L)
                .filter(each -> each.kind() != SagaModel.Kind.STEP || !each.isOptional())
                .findFirst()
                .map(later -> Violation.of(
                                Code.MISSING_UNDO,
                                step.origin(),
                                step.name() + " has no undo method, but the saga can fail or be canceled at "
                                        + later.name())
                        .help(
                                "name one in @Step(undo = ...); if the step is harmless, it may be empty and shared;",
                                "or, if the step can't be undone, "
                                        + (step.isOptional() ? "move it after a step with" : "declare it with")
                                        + " @Step(pointOfNoReturn = true)"));
    }

    private void checkReceiver(SagaModel.SagaMethod receiver, String what, Set<TypeName> messages) {
        boolean mayRetry = what.equals("@Await");
        if (!isProcedure(receiver)
                || receiver.messages().size() != 1
                || !receiver.method().parameters(Parameter.Role.ARGUMENT).isEmpty()
                || !receiver.settings().stream()
                        .allMatch(each -> mayRetry && each.type().equals(RETRY))) {
            invalid(
                    receiver,
                    "it doesn't have the form of a " + what + " method",
                    "declare a void method without " + (mayRetry ? "" : "@Retry or ")
                            + "@Limit that is not private, static or generic, and takes one message, and optionally a "
                            + saga.context().simpleName());
        } else if (!messages.add(receiver.messages().getFirst().type())) {
            invalid(receiver, "an earlier method takes the same message", "give each of them its own message class");
        }
    }

    private void checkEnd(SagaModel.SagaMethod end) {
        checkGetter(end, !end.method().returnType().equals(TypeName.VOID), "an @End method", "the result");
    }

    private void checkGetter(SagaModel.SagaMethod getter, boolean hasRightType, String what, String result) {
        if (!hasRightType
                || !getter.method().callable()
                || !getter.method().parameters().isEmpty()
                || !getter.settings().isEmpty()) {
            invalid(
                    getter,
                    "it doesn't have the form of " + what,
                    "declare a method without parameters, @Retry or @Limit that is not private, static or generic, and"
                            + " returns "
                            + result);
        }
    }

    private static boolean isProcedure(SagaModel.SagaMethod each) {
        return each.method().callable()
                && each.method().returnType().equals(TypeName.VOID)
                && each.method().parameters(Parameter.Role.FOREIGN_CONTEXT).isEmpty();
    }

    private void invalid(SagaModel.SagaMethod each, String reason, String help) {
        violations.add(Violation.of(
                        Code.INVALID_STEP,
                        each.method().origin(),
                        each.method().name() + " cannot be part of a saga: " + reason)
                .help(help));
    }
}
