package dev.casty.runtime.system;

import dev.casty.ActorSpec;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.cell.spawn.Reactivation;
import dev.casty.runtime.cell.spawn.SpawnRules;
import org.jspecify.annotations.Nullable;

/** Spawns top-level actors, or returns the existing actor with the requested name. Thread-safe. */
record TopLevelSpawner(Environment environment, TopLevelActors actors, SystemShutdown shutdown) {

    /** Returns the actor with this name, spawning it if necessary. The name must be validated, or a full path. */
    Cell spawn(String name, ActorSpec<?> spec) {
        return spawn(name, spec, null);
    }

    /** As {@link #spawn(String, ActorSpec)}, from stored data. A running actor is left alone, unless it is a placeholder. */
    Cell reactivate(String name, Reactivation reactivation) {
        var effective = reactivation.orKeyed(name);
        return spawn(name, effective.spec(), effective);
    }

    private Cell spawn(String name, ActorSpec<?> spec, @Nullable Reactivation reactivation) {
        SpawnRules.checkSpec(spec, true, name, environment);
        while (true) {
            shutdown.checkOpen();
            var existing = actors.get(name);
            boolean isRunning = existing != null && !existing.isTerminating();
            if (existing != null && isRunning && canReuse(existing, spec, reactivation)) {
                return existing;
            }
            var cell = reactivation == null
                    ? Cell.topLevel(environment, name, spec)
                    : Cell.topLevel(environment, name, reactivation);
            if (existing == null) {
                if (actors.addIfFree(cell)) {
                    start(cell);
                    return cell;
                }
            } else if (actors.replace(existing, cell)) {
                if (isRunning) {
                    existing.replaceWith(cell);
                }
                cell.startAfter(existing);
                shutdown.stopIfClosing(cell);
                return cell;
            }
        }
    }

    private static boolean canReuse(Cell existing, ActorSpec<?> spec, @Nullable Reactivation reactivation) {
        if (reactivation != null) {
            return reactivation.isPlaceholder() || !existing.isPlaceholder();
        } else if (!existing.adopt(spec)) {
            return false;
        }
        SpawnRules.checkClass(existing, spec);
        existing.updateSpec(spec);
        return true;
    }

    /** Spawns an actor with a generated name. */
    Cell spawn(ActorSpec<?> spec) {
        SpawnRules.checkSpec(spec, false, "/", environment);
        shutdown.checkOpen();
        var cell = Cell.topLevel(environment, null, spec);
        actors.addAnonymous(cell);
        start(cell);
        return cell;
    }

    private void start(Cell cell) {
        cell.start();
        shutdown.stopIfClosing(cell);
    }
}
