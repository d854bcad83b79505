package dev.casty.runtime.actor.host;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;

/** Lets a system that is not part of a cluster accept specs with a scope. Only the test kit's simulation does. */
public interface ScopedSpecAdapter {
    /**
     * Returns the spec with which the actor runs locally. Its scope, if it still has one, is ignored.
     *
     * @throws IllegalArgumentException if a cluster would reject the spec
     */
    <R extends ActorRef> ActorSpec<R> toLocal(ActorSpec<R> spec, boolean isNamed);
}
