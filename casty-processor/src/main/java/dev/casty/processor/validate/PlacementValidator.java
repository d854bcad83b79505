package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.MisplacedAnnotation;
import dev.casty.processor.model.MisplacedAnnotation.AnnotationWithoutActor;
import dev.casty.processor.model.MisplacedAnnotation.BehaviorOutsideActor;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedMigration;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedProvided;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedQueryable;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedRetry;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedSchedule;
import dev.casty.processor.model.MisplacedAnnotation.MisplacedVersion;
import dev.casty.processor.model.MisplacedAnnotation.NotACodec;
import dev.casty.processor.model.MisplacedAnnotation.Place;
import dev.casty.processor.model.MisplacedAnnotation.Stray;
import dev.casty.processor.model.MisplacedAnnotation.UncalledMethod;
import dev.casty.processor.model.MisplacedAnnotation.Unstored;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.state.MigrationMethodRule;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/**
 * Reports annotations and behaviors that have no effect where they are. Of several misplaced methods in a class only
 * the first is reported, because one missing annotation on the class explains them all.
 */
public final class PlacementValidator {
    public List<Violation> validate(Collection<MisplacedAnnotation> annotations) {
        var reported = new HashSet<ClassName>();
        return annotations.stream()
                .filter(each -> !(each instanceof UncalledMethod method)
                        || method.place() == Place.BEHAVIOR
                        || reported.add(method.holder().name()))
                .map(PlacementValidator::violation)
                .toList();
    }

    private static Violation violation(MisplacedAnnotation annotation) {
        return switch (annotation) {
            case UncalledMethod uncalled -> method(uncalled);
            case MisplacedQueryable misplaced -> query(misplaced);
            case AnnotationWithoutActor misplaced -> annotation(misplaced);
            case BehaviorOutsideActor misplaced -> behavior(misplaced);
            case NotACodec none -> codec(none);
            case MisplacedProvided misplaced -> provision(misplaced);
            case MisplacedRetry misplaced -> retry(misplaced);
            case MisplacedSchedule misplaced -> schedule(misplaced);
            case MisplacedMigration misplaced -> MigrationMethodRule.misplaced(misplaced);
            case MisplacedVersion misplaced -> MigrationMethodRule.misplacedVersion(misplaced.holder());
            case Unstored misplaced -> unstored(misplaced);
            case Stray stray -> SagaValidator.misplaced(stray.annotation(), stray.origin());
        };
    }

    private static Violation method(UncalledMethod uncalled) {
        var holder = uncalled.holder().name().simpleName();
        var annotation = "@" + uncalled.annotation();
        var opening = holder + "." + uncalled.method() + " has " + annotation + ", but ";
        return switch (uncalled.place()) {
            case PLAIN_CLASS, CLASS_IN_ACTOR ->
                error(uncalled, opening + holder + " is neither an actor nor a behavior")
                        .because("it is never called: the class is final, so no actor can inherit the method")
                        .help(
                                uncalled.place() == Place.CLASS_IN_ACTOR
                                        ? "let " + holder
                                                + " implement dev.casty.Behavior, or move the method to the actor"
                                        : "annotate " + holder + " with @Actor, or remove " + annotation);
            case BEHAVIOR ->
                error(uncalled, opening + "hooks in a behavior are never called")
                        .help("move it to the actor; its hooks apply in all behaviors");
            case TRANSIENT_ACTOR ->
                error(uncalled, opening + holder + " is not durable")
                        .because("it is never called, because the state is not persisted")
                        .help("annotate " + holder + " with @Durable, or remove " + annotation);
        };
    }

    private static Violation query(MisplacedQueryable misplaced) {
        var holder = misplaced.holder().name().simpleName();
        return error(
                        misplaced,
                        misplaced.name() + " is @Queryable, but " + holder
                                + (misplaced.isActor() ? " is not durable" : " is not an actor"))
                .because("only the state of a durable actor can be queried")
                .help(
                        misplaced.isActor()
                                ? "annotate " + holder + " with @Durable too, or remove @Queryable"
                                : "annotate the field of the actor that holds a " + holder);
    }

    private static Violation annotation(AnnotationWithoutActor misplaced) {
        var holder = misplaced.holder().label();
        return error(
                        misplaced,
                        "@" + misplaced.annotation() + " has no effect on " + holder + ", which is not an actor")
                .because("it applies only to the actor class itself, and is not inherited")
                .help(
                        "move @" + misplaced.annotation() + " to each actor that extends " + holder + ";",
                        "or, if " + holder + " is meant to be an actor itself, annotate it with @Actor too");
    }

    private static Violation retry(MisplacedRetry misplaced) {
        var method = misplaced.holder().name().simpleName() + "." + misplaced.method();
        return error(misplaced, "@Retry has no effect on " + method + ", which is not a handler")
                .because("only handlers are retried, not hooks or the methods that a handler calls")
                .help("move @Retry to a method with @On, or remove it");
    }

    private static Violation schedule(MisplacedSchedule misplaced) {
        var method = misplaced.holder().name().simpleName() + "." + misplaced.method();
        return error(misplaced, "@Schedule has no effect on " + method + ", which is not a handler of an actor")
                .because("a schedule sends a message to a @Keyed actor")
                .help("move @Schedule to a method with @On in such an actor, or remove it");
    }

    private static Violation unstored(Unstored misplaced) {
        var annotation = "@" + misplaced.annotation();
        return error(misplaced, annotation + " has no effect on " + misplaced.name() + ", which is not stored")
                .because("the only methods and parameters that are stored are those of an operation: a plain @On method"
                        + " of an actor with methods = true")
                .help("move " + annotation + " to the record, component or field that is stored, or remove it");
    }

    private static Violation behavior(BehaviorOutsideActor misplaced) {
        var holder = misplaced.holder().label();
        return Violation.of(
                        Code.MISPLACED_BEHAVIOR,
                        misplaced.origin(),
                        holder + " is a behavior but is not nested in an actor, so no actor can become it")
                .help("move it into its actor's class; to share code between behaviors, use an abstract class");
    }

    private static Violation codec(NotACodec none) {
        return Violation.of(Code.NO_CODEC, none.origin(), none.type() + " is not a codec")
                .help("implement dev.casty.codec.Codec for the type that it serializes");
    }

    private static Violation provision(MisplacedProvided misplaced) {
        var holder = misplaced.holder().name().simpleName();
        var place = misplaced.method().isEmpty() ? "the constructor of " + holder : holder + "." + misplaced.method();
        return error(
                        misplaced,
                        misplaced.parameter() + " is @Provided in " + place + ", which is not an actor's constructor")
                .because("Casty injects dependencies only when it creates an actor")
                .help("take " + misplaced.parameter() + " in the constructor of " + provisionHelp(misplaced, holder));
    }

    private static String provisionHelp(MisplacedProvided misplaced, String holder) {
        if (misplaced.isActor()) {
            return holder + ", and store it in a final field";
        }
        return misplaced.isBehavior()
                ? "the actor, and pass it to " + holder
                : "the actor and pass it on, or remove @Provided";
    }

    private static Violation error(MisplacedAnnotation misplaced, String summary) {
        return Violation.of(Code.MISPLACED_ANNOTATION, misplaced.origin(), summary);
    }
}
