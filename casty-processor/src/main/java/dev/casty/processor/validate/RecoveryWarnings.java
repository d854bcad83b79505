package dev.casty.processor.validate;

import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.BehaviorSubclass;
import dev.casty.processor.model.RecoveryHazard.ConstructorUsesActor;
import dev.casty.processor.model.RecoveryHazard.ForeignCollection;
import dev.casty.processor.model.RecoveryHazard.LostOrder;
import dev.casty.processor.model.RecoveryHazard.RecomputedComponent;
import dev.casty.processor.model.RecoveryHazard.RecomputedField;
import dev.casty.processor.model.RecoveryHazard.StaleHolder;
import dev.casty.processor.model.RecoveryHazard.StoredTwice;
import dev.casty.processor.model.RecoveryHazard.UnpersistedInView;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;

/**
 * Creates the warnings about state that recovery would change. They are not errors, because they come from source text
 * without types, and because the difference may not matter to the program.
 */
public final class RecoveryWarnings {
    private RecoveryWarnings() {}

    public static Violation describe(RecoveryHazard hazard) {
        return switch (hazard) {
            case StoredTwice twice -> describe(twice);
            case StaleHolder stale -> describe(stale);
            case LostOrder lost -> describe(lost);
            case ForeignCollection(var field, var dependency, var origin) ->
                Violation.of(
                                Code.SHARED_STATE,
                                origin,
                                field + " comes from " + dependency + ", and recovery would overwrite that collection")
                        .because("a final collection is refilled in place with the stored elements, even if other"
                                + " objects use it")
                        .help("copy the collection if it is this actor's state, or else mark the field transient");
            case RecomputedComponent(var type, var component, var origin) ->
                Violation.of(
                                Code.CHANGED_VALUE,
                                origin,
                                type + "." + component
                                        + " would change at every recovery, because the record computes it")
                        .because("a record is stored through its accessors, and recovered through its canonical"
                                + " constructor")
                        .help("leave the component unchanged in both, and compute the value in a method with another"
                                + " name");
            case ConstructorUsesActor(var behavior, var field, var origin) ->
                Violation.of(
                                Code.CHANGED_VALUE,
                                origin,
                                "the constructor of " + behavior + " uses " + field
                                        + ", and runs again at every recovery")
                        .because("it then finds the recovered value of " + field
                                + ", which includes its own changes and all later ones")
                        .help("move that code to the handler that creates " + behavior + ", and pass in the result");
            case BehaviorSubclass(var behavior, var origin) ->
                Violation.of(
                                Code.CHANGED_VALUE,
                                origin,
                                "an anonymous or local subclass of " + behavior + " would be recovered as " + behavior)
                        .because("recovery knows only the behaviors that are members of the actor, so the overrides"
                                + " would be lost")
                        .help("make the subclass a member class of the actor");
            case RecomputedField(var behavior, var field, var origin) ->
                Violation.of(
                                Code.CHANGED_VALUE,
                                origin,
                                behavior + "." + field
                                        + " would change at every recovery, because the constructor computes it")
                        .because("recovery calls the constructor with the stored value of the field")
                        .help("store the parameter unchanged, and compute the value where " + behavior + " is created");
            case UnpersistedInView(var field, var method, var origin) ->
                Violation.of(
                                Code.UNPERSISTED_IN_VIEW,
                                origin,
                                "the @View method reads " + field + ", which " + method
                                        + " changes but which is not persisted")
                        .because(
                                "rows are also computed from the stored state alone, without running hooks or handlers")
                        .help("persist " + field
                                + ", or compute its value from the persisted fields in the @View method");
        };
    }

    private static Violation describe(StoredTwice twice) {
        var other = twice.other().isEmpty() ? "a behavior" : twice.other();
        var sharers = other.equals(twice.field()) ? "two entries of " + other : twice.field() + " and " + other;
        return Violation.of(
                        Code.SHARED_STATE,
                        twice.origin(),
                        sharers + " share a collection, but recovery gives each its own copy")
                .because(place(twice.method())
                        + " leaves both referring to it; after a restart, a change to one would not reach the other")
                .help(
                        "persist it once, and look it up or pass its key where it is needed;",
                        "or, if they are meant to be independent, copy it");
    }

    private static Violation describe(StaleHolder stale) {
        var field = stale.field();
        var holder = stale.holder();
        var help = "create " + holder + " in an @OnStart method, which runs after recovery, and wherever " + field
                + " is assigned";
        if (stale.isCertain()) {
            return Violation.of(
                            Code.SHARED_STATE,
                            stale.origin(),
                            holder + " gets the value of " + field
                                    + " from the constructor, but recovery replaces that value")
                    .because("after a restart, " + holder + " and " + field + " would no longer match")
                    .help(help);
        }
        return Violation.of(
                        Code.SHARED_STATE,
                        stale.origin(),
                        holder + " may refer to the value of " + field + ", which recovery replaces")
                .because("its type has a place for that value, and the code that initializes it is not Java source of"
                        + " this compilation")
                .help(
                        "if it does, make " + field + " final, so that recovery refills it;",
                        "if not, add @SuppressWarnings(\"" + Code.SHARED_STATE + "\")");
    }

    private static Violation describe(LostOrder lost) {
        var holder = lost.field().isEmpty() ? "a behavior" : lost.field();
        var violation = Violation.of(
                Code.LOST_ORDER,
                lost.origin(),
                "the " + lost.collectionClass() + " that " + place(lost.method()) + " puts in " + holder
                        + " cannot be recovered as such");
        return lost.isNested()
                ? violation
                        .because("a collection inside a field, behavior or saved value is recovered as its declared"
                                + " type, without a comparator")
                        .help("declare it with a type that has its order, such as SortedSet, and make its elements"
                                + " Comparable")
                : violation
                        .because("recovery takes the class and the comparator from the collection that the constructor"
                                + " creates")
                        .help("create the same kind of collection in the field's initializer or in the constructor");
    }

    private static String place(String method) {
        return method.isEmpty() ? "the constructor" : method;
    }
}
