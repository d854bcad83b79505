package dev.casty.tests.classes;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * A way of writing an actor. Each feature adds one {@link Part}. Those that add a superclass come first, so that the
 * others can put their fields into it.
 */
enum Feature {
    ABSTRACT_BASE(Risk.CLEAN, Inheritance::abstractBase),
    CONCRETE_BASE(Risk.CLEAN, Inheritance::concreteBase),
    PUBLIC_BASE(Risk.CLEAN, Visibility::publicBase),
    DURABLE_BASE(Risk.RISKY, Inheritance::durableBase),
    OVERRIDDEN_HANDLER(Risk.CLEAN, Inheritance::overriddenHandler),
    DEFAULT_HANDLER(Risk.CLEAN, Inheritance::defaultHandler),
    HIDDEN_FIELD(Risk.RISKY, Inheritance::hiddenField),
    GENERIC_BASE(Risk.CLEAN, Generics::base),
    INACCESSIBLE_FIELD(Risk.RISKY, Visibility::field),
    INACCESSIBLE_HANDLER(Risk.RISKY, Visibility::handler),
    INACCESSIBLE_MESSAGE(Risk.RISKY, Visibility::message),
    INACCESSIBLE_REPLY(Risk.RISKY, Visibility::reply),
    INACCESSIBLE_STATE(Risk.RISKY, Visibility::state),
    INTERRUPTED_PACKAGE(Risk.RISKY, Visibility::interruptedPackage),

    SCALAR(Risk.CLEAN, Fields::scalar),
    LIST(Risk.CLEAN, part -> Fields.collection(part, Container.LISTS)),
    SET(Risk.CLEAN, part -> Fields.collection(part, Container.SETS)),
    QUEUE(Risk.CLEAN, part -> Fields.collection(part, Container.QUEUES)),
    MAP(Risk.CLEAN, part -> Fields.collection(part, Container.MAPS)),
    ARRAY(Risk.CLEAN, Fields::array),
    REASSIGNED(Risk.CLEAN, Fields::reassigned),
    INITIAL_CONTENTS(Risk.CLEAN, Fields::initialContents),
    LATE_INITIALIZER(Risk.RISKY, Fields::lateInitializer),
    OLD_REFERENCE(Risk.CLEAN, Fields::oldReference),
    GENERIC_RECORD(Risk.CLEAN, Generics::genericRecord),
    WILDCARD(Risk.RISKY, Generics::wildcard),

    COMPARATOR_IN_SORTED_TYPE(Risk.RISKY, Comparators::inSortedType),
    COMPARATOR_IN_UNSORTED_TYPE(Risk.RISKY, Comparators::inUnsortedType),
    COMPARATOR_IN_HANDLER(Risk.RISKY, Comparators::inHandler),
    NESTED_COMPARATOR(Risk.RISKY, Comparators::nested),

    SHARED_BY_FIELDS(Risk.RISKY, Aliases::sharedByFields),
    TRANSIENT_ALIAS(Risk.RISKY, Aliases::transientAlias),
    VIEW(Risk.RISKY, Aliases::view),
    LOCAL_ALIAS(Risk.CLEAN, Aliases::local),
    SWAP(Risk.CLEAN, Aliases::swap),
    MOVE(Risk.CLEAN, Aliases::move),

    HELPER_WITH_COLLECTION(Risk.RISKY, Helpers::withCollection),
    HELPER_WITH_ACTOR(Risk.RISKY, Helpers::withActor),
    FUNCTION(Risk.RISKY, Helpers::function),
    STATIC_METHOD(Risk.CLEAN, Helpers::staticMethod),

    BEHAVIOR(Risk.CLEAN, Behaviors::withFields),
    IRREGULAR_BEHAVIOR(Risk.RISKY, Behaviors::irregular),

    HELD_BY_LAMBDA(Risk.HELD, Holders::lambda),
    HELD_BY_MESSAGE(Risk.HELD, Holders::message),
    HELD_BY_STATIC_FIELD(Risk.HELD, Holders::staticField),
    HELD_BY_RECORD(Risk.HELD, Holders::record);

    /** Whether Casty may answer a feature with a diagnostic. */
    enum Risk {
        CLEAN,
        RISKY,
        /** It may get a warning, but must equal the plain object nonetheless. */
        HELD
    }

    private final Risk risk;
    private final Consumer<Part> writer;

    Feature(Risk risk, Consumer<Part> writer) {
        this.risk = risk;
        this.writer = writer;
    }

    static List<Feature> with(Risk risk) {
        return Arrays.stream(values()).filter(each -> each.risk == risk).toList();
    }

    boolean isRisky() {
        return risk == Risk.RISKY;
    }

    boolean hasHolder() {
        return risk == Risk.HELD;
    }

    void write(Part part) {
        writer.accept(part);
    }
}
