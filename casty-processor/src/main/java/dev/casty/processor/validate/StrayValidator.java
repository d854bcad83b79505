package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Stray;
import dev.casty.processor.model.Stray.HookOfBehavior;
import dev.casty.processor.model.Stray.LostAnnotation;
import dev.casty.processor.model.Stray.LostBehavior;
import dev.casty.processor.model.Stray.LostMethod;
import dev.casty.processor.model.Stray.LostProvision;
import dev.casty.processor.model.Stray.LostQuery;
import dev.casty.processor.model.Stray.MisplacedRetry;
import dev.casty.processor.model.Stray.NoCodec;
import dev.casty.processor.model.Stray.UnsavedState;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/**
 * Reports annotations and behaviors that have no effect where they are. Of several misplaced methods in a class only
 * the first is reported, because one missing annotation on the class explains them all.
 */
public final class StrayValidator {
    public List<Violation> validate(Collection<Stray> strays) {
        var told = new HashSet<ClassName>();
        return strays.stream()
                .filter(each -> switch (each) {
                    case LostMethod lost -> told.add(lost.holder().name());
                    case UnsavedState unsaved -> told.add(unsaved.holder().name());
                    default -> true;
                })
                .map(StrayValidator::violation)
                .toList();
    }

    private static Violation violation(Stray stray) {
        return switch (stray) {
            case LostMethod lost -> method(lost);
            case HookOfBehavior hook -> hook(hook);
            case UnsavedState unsaved -> state(unsaved);
            case LostQuery lost -> query(lost);
            case LostAnnotation lost -> annotation(lost);
            case LostBehavior lost -> behavior(lost);
            case NoCodec none -> codec(none);
            case LostProvision lost -> provision(lost);
            case MisplacedRetry misplaced -> retry(misplaced);
        };
    }

    private static Violation method(LostMethod lost) {
        var holder = lost.holder().name().simpleName();
        return Violation.of(
                        Code.MISPLACED_ANNOTATION,
                        lost.origin(),
                        holder + "." + lost.method() + " has @" + lost.annotation() + ", but " + holder
                                + " is neither an actor nor a behavior")
                .because("it is never called: the class is final, so no actor can inherit the method")
                .help(
                        lost.inActor()
                                ? "let " + holder + " implement dev.casty.Behavior, or move the method to the actor"
                                : "annotate " + holder + " with @Actor, or remove @" + lost.annotation());
    }

    private static Violation hook(HookOfBehavior hook) {
        var holder = hook.holder().name().simpleName();
        return Violation.of(
                        Code.MISPLACED_ANNOTATION,
                        hook.origin(),
                        holder + "." + hook.method() + " has @" + hook.annotation()
                                + ", but hooks in a behavior are never called")
                .help("move it to the actor; its hooks apply in all behaviors");
    }

    private static Violation state(UnsavedState unsaved) {
        var holder = unsaved.holder().name().simpleName();
        return Violation.of(
                        Code.MISPLACED_ANNOTATION,
                        unsaved.origin(),
                        holder + "." + unsaved.method() + " has @" + unsaved.annotation() + ", but " + holder
                                + " is not durable")
                .because("it is never called, because the state is not persisted")
                .help("annotate " + holder + " with @Durable, or remove @" + unsaved.annotation());
    }

    private static Violation query(LostQuery lost) {
        var holder = lost.holder().name().simpleName();
        return Violation.of(
                        Code.MISPLACED_ANNOTATION,
                        lost.origin(),
                        lost.name() + " is @Queryable, but " + holder
                                + (lost.isActor() ? " is not durable" : " is not an actor"))
                .because("only the state of a durable actor can be queried")
                .help(
                        lost.isActor()
                                ? "annotate " + holder + " with @Durable too, or remove @Queryable"
                                : "annotate the field of the actor that holds a " + holder);
    }

    private static Violation annotation(LostAnnotation lost) {
        var holder = lost.holder().label();
        return Violation.of(
                        Code.MISPLACED_ANNOTATION,
                        lost.origin(),
                        "@" + lost.annotation() + " has no effect on " + holder + ", which is not an actor")
                .because("it applies only to the actor class itself, and is not inherited")
                .help("annotate " + holder + " with @Actor too, or move @" + lost.annotation() + " to the actor");
    }

    private static Violation retry(MisplacedRetry misplaced) {
        var method = misplaced.holder().name().simpleName() + "." + misplaced.method();
        return Violation.of(
                        Code.MISPLACED_ANNOTATION,
                        misplaced.origin(),
                        "@Retry has no effect on " + method + ", which is not a handler")
                .because("only handlers are retried, not hooks or the methods that a handler calls")
                .help("move @Retry to a method with @On, or remove it");
    }

    private static Violation behavior(LostBehavior lost) {
        var holder = lost.holder().label();
        return Violation.of(
                        Code.LOST_BEHAVIOUR,
                        lost.origin(),
                        holder + " is a behavior but is not nested in an actor, so no actor can become it")
                .help("move it into its actor's class; to share code between behaviors, use an abstract class");
    }

    private static Violation codec(NoCodec none) {
        return Violation.of(Code.NO_CODEC, none.origin(), none.type() + " is not a codec")
                .help("implement dev.casty.codec.Codec for the type that it serializes");
    }

    private static Violation provision(LostProvision lost) {
        var holder = lost.holder().name().simpleName();
        var place = lost.method().isEmpty() ? "the constructor of " + holder : holder + "." + lost.method();
        return Violation.of(
                        Code.MISPLACED_ANNOTATION,
                        lost.origin(),
                        lost.parameter() + " is @Provided in " + place + ", which is not an actor's constructor")
                .because("Casty injects dependencies only when it creates an actor")
                .help(provisionHelp(lost, holder));
    }

    private static String provisionHelp(LostProvision lost, String holder) {
        if (lost.isActor()) {
            return "take " + lost.parameter() + " in the constructor of " + holder + ", and store it in a final field";
        }
        return lost.isBehavior()
                ? "take " + lost.parameter() + " in the constructor of the actor, and pass it to " + holder
                : "take " + lost.parameter() + " in the constructor of the actor and pass it on, or remove @Provided";
    }
}
