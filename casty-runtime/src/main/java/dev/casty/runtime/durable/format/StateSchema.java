package dev.casty.runtime.durable.format;

import dev.casty.codec.Key;
import dev.casty.spi.StateType;

/** The names and signatures under which an entry stores a state's values. */
public interface StateSchema {
    /** Returns the stable name of the actor's class. */
    String name();

    Key key(int field);

    String signature(int field);

    String behaviorSignature();

    /** Whether the state is the value of a {@code @SaveState} method. */
    boolean isCustom();

    static StateSchema of(StateType<?> type) {
        return new OfClass(type);
    }

    /** The schema of an actor's class. */
    record OfClass(StateType<?> type) implements StateSchema {
        @Override
        public String name() {
            return type.name();
        }

        @Override
        public Key key(int field) {
            return type.key(field);
        }

        @Override
        public String signature(int field) {
            return type.signature(field);
        }

        @Override
        public String behaviorSignature() {
            return type.behaviorSignature();
        }

        @Override
        public boolean isCustom() {
            return type.numberOf(StateType.CUSTOM) >= 0;
        }
    }
}
