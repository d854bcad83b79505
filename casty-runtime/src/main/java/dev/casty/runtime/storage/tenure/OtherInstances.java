package dev.casty.runtime.storage.tenure;

import dev.casty.runtime.actor.host.OtherRelease;
import java.util.List;

/** The other instances of the application that are running on the same journal. Thread-safe. */
public interface OtherInstances {

    /** Returns whether one of them does the background work of the class with this stable name. */
    boolean areInChargeOf(String actorClass);

    /** Returns whether different instances are in charge of different classes. */
    boolean areSplit();

    /** Has the lease passed to the instance that is in charge of a class, because work is waiting for it. Returns false if that is this one. */
    boolean summonFor(String actorClass);

    List<? extends OtherRelease> releases();
}
