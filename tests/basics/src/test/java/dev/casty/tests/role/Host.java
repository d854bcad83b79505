package dev.casty.tests.role;

import java.util.Set;

/** Tells an actor the number of its node, and records the classes that have been constructed there. */
record Host(int number, Set<Class<?>> constructed) {
    void started(Class<?> actor) {
        constructed.add(actor);
    }
}
