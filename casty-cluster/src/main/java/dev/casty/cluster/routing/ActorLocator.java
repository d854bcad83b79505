package dev.casty.cluster.routing;

/** Finds the node that hosts a clustered actor. */
@FunctionalInterface
public interface ActorLocator {
    /** Looks up the actor, and reports the result to the target. Called on the loop. */
    void locate(NamedTarget target);
}
