package dev.casty.processor.validate;

import dev.casty.processor.model.ExceptionModel.LateRefusal;
import dev.casty.processor.model.IgnoredAnnotation;
import dev.casty.processor.model.UninheritedAnnotations;
import dev.casty.processor.model.UnpersistedChange;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;

/**
 * Creates the warnings for annotations that have no effect and for changes to unpersisted fields. They are not errors,
 * because such code can be correct: AspectJ weaving makes Spring's annotations work on any object, a subclass may be a
 * test double that needs no journal, and a field may be a cache that is meant to be lost.
 */
public final class Warnings {
    private Warnings() {}

    /** Describes an annotation that has no effect, and what to use instead. */
    public static Violation describe(IgnoredAnnotation ignored) {
        var name = "@" + ignored.name()
                + (ignored.name().equals(ignored.meaning()) ? "" : " (@" + ignored.meaning() + ")");
        boolean injects = ignored.purpose().injects();
        return Violation.of(
                        injects ? Code.IGNORED_INJECTION : Code.IGNORED_ANNOTATION,
                        ignored.origin(),
                        name + " has no effect on " + ignored.target() + ", because an actor is not a bean")
                .because(
                        injects
                                ? "Casty creates the actor, and injects only constructor parameters that are @Provided"
                                : "Casty creates the actor and calls it directly, without a container or a proxy")
                .help(alternative(ignored));
    }

    private static String alternative(IgnoredAnnotation ignored) {
        return switch (ignored.purpose()) {
            case TRANSACTION -> "call a @Transactional bean or a TransactionTemplate, injected with @Provided";
            case ASYNC -> "use send(...) or askAsync(...) so that the caller doesn't wait, or return a CompletionStage";
            case SCHEDULE ->
                "use @Schedule on a handler of a @Keyed actor, or call ctx.tick(...) in an @OnStart method";
            case LISTENER -> "move the listener to a bean that sends the actor a message";
            case AUTHORIZATION -> "check access in the controller or bean that sends the message; no check runs here";
            case INTERCEPTOR -> "move the annotated code to a bean, and inject that bean with @Provided";
            case VALIDATION ->
                "check the values in the message's constructor, or call a @Provided Validator; no constraint is"
                        + " checked here";
            case START -> "use @OnStart instead";
            case STOP -> "use @OnStop instead";
            case COMPONENT -> "remove it, and return the actor's ref from a @Bean method instead";
            case INJECTION ->
                "use a constructor parameter with @Provided, and store it in a final field of the same name";
            case PROPERTY -> "use a constructor parameter with both @Provided and @Value";
        };
    }

    /** Describes the annotations that a subclass has to repeat. */
    public static Violation describe(UninheritedAnnotations missing) {
        var names = NameList.format(
                missing.annotations().stream().map(each -> "@" + each).toList());
        var violation = Violation.of(
                        Code.NOT_INHERITED,
                        missing.origin(),
                        missing.actor() + " does not inherit " + names + " from " + missing.superclass())
                .help(
                        "repeat " + names + " on " + missing.actor() + ";",
                        "if the difference is intended, add @SuppressWarnings(\"" + Code.NOT_INHERITED + "\")");
        return missing.annotations().contains("Durable")
                ? violation.because(missing.actor() + " is not durable, so a restart loses its whole state")
                : violation;
    }

    /** Describes a change that outlasts a refusal. */
    public static Violation describe(LateRefusal late) {
        return Violation.of(
                        Code.LATE_REFUSAL,
                        late.origin(),
                        late.method() + " " + late.change() + " before it throws a refusal")
                .because(
                        late.isDurable()
                                ? "the field is not persisted, so the change stays unless a persisted field has"
                                        + " changed too"
                                : "the actor is not durable, so a refusal neither rolls the handler back nor restarts"
                                        + " the actor")
                .help(
                        "throw the refusal first;",
                        "if the order is intended, add @SuppressWarnings(\"" + Code.LATE_REFUSAL + "\")");
    }

    /** Describes a change that a restart would undo. */
    public static Violation describe(UnpersistedChange change) {
        var violation = Violation.of(
                Code.UNPERSISTED_CHANGE,
                change.origin(),
                change.actor() + "." + change.field()
                        + " is not persisted, so a restart loses the changes that " + change.method()
                        + " makes to it");
        return switch (change.reason()) {
            case CALLERS_OBJECT, PRIVATE_COPY ->
                violation
                        .because("a final field with the name and type of a constructor parameter is set by the"
                                + " constructor")
                        .help("remove final to persist it, or mark it transient if it is not part of the state");
            case NOT_SAVED ->
                violation
                        .because("the state is what the @SaveState method returns, and that method doesn't use the"
                                + " field")
                        .help("save and load it, or mark it transient if it is not part of the state");
            case NULL_NOT_LOADED ->
                violation
                        .because("if the @SaveState method returns null, the @LoadState method is not called")
                        .help("return a record that has the value as a component");
        };
    }
}
