package dev.casty.runtime.durable;

import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays the recovery of an actor while its stored state is being repaired, so that a state never has two writers.
 *
 * <p>A repair takes the lock and then checks that the actor has no cell. A cell is registered and then checks the lock.
 * At least one of them therefore notices the other. Thread-safe.
 */
public final class StateLocks {
    private final Map<String, CompletableFuture<Boolean>> locks = new ConcurrentHashMap<>();

    public boolean tryLock(String path) {
        boolean isLocked = locks.putIfAbsent(path, new CompletableFuture<>()) == null;
        VarHandle.fullFence();
        return isLocked;
    }

    public void unlock(String path) {
        Objects.requireNonNull(locks.remove(path), path).complete(true);
    }

    /** Runs a task now, or when the current lock on a state has been released. */
    public void whenUnlocked(String path, Runnable task) {
        VarHandle.fullFence();
        var lock = locks.get(path);
        if (lock == null) {
            task.run();
        } else {
            var _ = lock.thenRun(task);
        }
    }
}
