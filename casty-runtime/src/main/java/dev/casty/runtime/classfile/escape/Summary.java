package dev.casty.runtime.classfile.escape;

import static dev.casty.runtime.classfile.escape.Origins.ACTOR;
import static dev.casty.runtime.classfile.escape.Origins.ASSIGNED;
import static dev.casty.runtime.classfile.escape.Origins.CREATED;
import static dev.casty.runtime.classfile.escape.Origins.FIELD;
import static dev.casty.runtime.classfile.escape.Origins.NONE;
import static dev.casty.runtime.classfile.escape.Origins.OPERANDS;
import static dev.casty.runtime.classfile.escape.Origins.SHARED;
import static dev.casty.runtime.classfile.escape.Origins.SITES;
import static dev.casty.runtime.classfile.escape.Origins.UNKNOWN;

/**
 * The possible effects of a call on its operands and on the analyzed field.
 *
 * @param escaped the values that other code may refer to afterwards
 * @param assigned the values that the field may get
 */
record Summary(Origins escaped, Origins assigned, Origins returned) {
    static final Summary NO_EFFECT = new Summary(NONE, NONE, NONE);

    /** Summarizes what was observed in a method, by replacing its allocation sites with what a caller can tell apart. */
    static Summary ofSites(Origins escaped, Origins assigned, Origins returned) {
        var shared = escaped.only(SITES);
        return new Summary(
                escaped.without(SITES).without(UNKNOWN),
                assigned.replacing(shared, SHARED).replacing(SITES, ASSIGNED),
                returned.replacing(shared, UNKNOWN)
                        .replacing(assigned.only(SITES), ASSIGNED)
                        .replacing(SITES, CREATED));
    }

    Summary or(Summary other) {
        return new Summary(escaped.or(other.escaped), assigned.or(other.assigned), returned.or(other.returned));
    }

    /** Returns the effects if unknown code makes the call: it may share the arguments, and keep the result. */
    Summary whenCalledFromOutside() {
        var sharedResult = returned.overlaps(ASSIGNED) ? UNKNOWN : NONE;
        return new Summary(
                escaped.or(returned.only(FIELD)).without(OPERANDS),
                assigned.replacing(OPERANDS, UNKNOWN).or(sharedResult),
                NONE);
    }

    /** Returns the effects of several such calls, of which a later one can leak what an earlier one has assigned. */
    Summary whenRepeated() {
        return escaped.overlaps(FIELD) ? new Summary(escaped, assigned.replacing(ASSIGNED, UNKNOWN), returned) : this;
    }

    /** Whether the field may get a collection that it doesn't have to itself. */
    boolean assignsShared() {
        return !assigned.without(ASSIGNED).isEmpty();
    }

    /** Whether the field may get a collection that other code has too, but only ever a new one. */
    boolean sharesOnlyNew() {
        return assigned.without(ASSIGNED).equals(SHARED);
    }

    /** Whether the actor reaches code that isn't analyzed, which could then read and assign the field. */
    boolean leaksActor() {
        return escaped.overlaps(ACTOR);
    }
}
