package dev.casty.runtime.actor.host;

/** A local or remote actor whose termination can be watched (death watch). Thread-safe. */
public interface Watchable {
    /** Notifies the watcher when this actor stops, or immediately if it has already stopped. */
    void addWatcher(Watcher watcher);

    /** Removes a watcher. A notification may already be in flight. */
    void removeWatcher(Watcher watcher);
}
