package dev.casty.runtime.actor.host;

/** A local or remote actor that is notified when an actor that it watches stops. */
public interface Watcher {
    /** Called on any thread. */
    void watchedStopped(Watchable watched);

    /** Called instead if the actor has moved or its node has failed. By default, that counts as a stop. */
    default void watchedMoved(Watchable watched) {
        watchedStopped(watched);
    }
}
