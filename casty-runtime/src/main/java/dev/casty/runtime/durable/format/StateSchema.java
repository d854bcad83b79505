package dev.casty.runtime.durable.format;

import dev.casty.codec.Key;

/** The names and signatures under which an entry stores a state's values. */
public interface StateSchema {
    /** Returns the stable name of the actor's class. */
    String name();

    Key key(int field);

    String signature(int field);

    String behaviorSignature();

    /** Whether the state is the value of a {@code @SaveState} method. */
    boolean isCustom();
}
