package dev.casty.tests.workflows;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** One step of a generated saga. Its number is part of its name, and is unique within the class. */
record StepShape(int number, Work work, Set<Trait> traits) {
    static final String BOOKING = "booking";

    /** What the step does, and the suffixes of its legs. A leg is one change of a balance, or one booking. */
    enum Work {
        CALL("0"),
        FAN_OUT("0", "1", "2"),
        /** Makes a call, and a second one in {@code @OnResult}. */
        CHAIN("0", "1"),
        DELIVERY("0"),
        EXTERNAL(BOOKING),
        /** Books through a call to an actor that is not durable. */
        GATEWAY(BOOKING),
        /** Delivers to an account, and then books. */
        MIXED("0", BOOKING),
        AWAIT,
        SLEEP;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<String> suffixes;

        Work(String... suffixes) {
            this.suffixes = List.of(suffixes);
        }

        boolean callsAccounts() {
            return this == CALL || this == FAN_OUT || this == CHAIN;
        }

        boolean books() {
            return suffixes.contains(BOOKING);
        }
    }

    enum Trait {
        UNDOABLE,
        UNDONE_BY_DELIVERY,
        UNDONE_WITH_OWN_ID,
        DECLARED_POINT,
        OPTIONAL,
        CONDITIONAL,
        TIMEOUT,
        DEADLINE,
        LIMITED,
        /** The service's refusal is in {@code abortOn}, instead of being wrapped in a {@code StepRefusedException}. */
        ABORTS_ON_REFUSAL,
        REFUSES_BY_CONTEXT,
        /** Reaches the service through a static method, so that its signature shows no external effect. */
        STATIC_SERVICE,
        /** Uses a method of another class, which may have external effects for all that the compiler knows. */
        OPAQUE
    }

    String name() {
        return "step" + number;
    }

    List<String> legs() {
        return work.suffixes.stream().map(each -> name() + "." + each).toList();
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean isIrreversible() {
        return !work.suffixes.isEmpty() && !has(Trait.UNDOABLE);
    }

    boolean canExpire() {
        return has(Trait.TIMEOUT) || has(Trait.DEADLINE);
    }

    StepShape with(Trait trait) {
        var more = EnumSet.of(trait);
        more.addAll(traits);
        return new StepShape(number, work, more);
    }
}
