package dev.casty.runtime.system;

import dev.casty.codec.CodecException;
import dev.casty.journal.Stored;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.cell.spawn.Reactivation;
import dev.casty.runtime.durable.effects.wakeup.WakeUpGate;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.spec.StoredSpec;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reactivates actors from the journal for their reminders and deliveries. A top-level actor is created from its stored
 * spec. Only its parent can spawn a child, so the top-level ancestor is reactivated; if the child does not appear, a
 * placeholder completes its deliveries, and its reminders wait. See {@link Reactivation}. Thread-safe.
 */
record Reactivator(CellEnvironment environment, TopLevelActors actors, WakeUpGate gate) {
    private static final String ONLY_BY_APPLICATION = "only the application can spawn it";

    /** Wakes a local actor that the journal reports as due. */
    void wake(String path) {
        if (gate.isPostponed(path)) {
            return;
        }
        var names = List.of(path.substring(1).split("/", -1));
        var below = names.subList(1, names.size());
        var top = running(names.getFirst());
        if (top != null && (below.isEmpty() || !top.isPlaceholder())) {
            top.checkReminders(below);
            return;
        }
        read(path, stored -> {
            var parts = StateParts.read(stored.entries());
            var storedSpec = parts.activationRecord().bytes();
            if (storedSpec != null) {
                var spawned = spawn(path, storedSpec, !below.isEmpty() && !parts.isDeleted());
                if (spawned != null && !below.isEmpty()) {
                    spawned.checkReminders(below);
                }
            } else if (below.isEmpty() && (parts.isDeleted() || isKeyed(path, stored))) {
                spawn(path, () -> Reactivation.placeholder(typeOf(stored)));
            } else if (top != null) {
                top.checkReminders(below);
            } else if (!below.isEmpty() && !stored.entries().isEmpty()) {
                wakeThroughAncestor(path, below);
            } else if (!stored.entries().isEmpty()) {
                postpone(path, ONLY_BY_APPLICATION);
            }
        });
    }

    /** A cluster stores the spec with the top-level ancestor alone. */
    private void wakeThroughAncestor(String path, List<String> below) {
        bringBack(path, top -> {
            if (top == null) {
                postpone(path, ONLY_BY_APPLICATION);
            } else {
                top.checkReminders(below);
            }
        });
    }

    /** A due actor's ancestor is in memory, but the actor itself is not. */
    void wakeMissing(Cell ancestor, List<String> below) {
        var path = ancestor.path() + "/" + String.join("/", below);
        read(path, stored -> {
            var parts = StateParts.read(stored.entries());
            if (parts.isDeleted()
                    || parts.hasUnannouncedReplies()
                    || (parts.hasOutbox() && parts.outbox().hasUnfinishedWork())) {
                ancestor.addPlaceholder(below, typeOf(stored), added -> {
                    if (!added) {
                        postpone(path, "its parent is not running");
                    }
                });
            } else if (!stored.entries().isEmpty()) {
                postpone(path, "its parent has not spawned it again");
            }
        });
    }

    /** Reactivates the top-level actor of a path if its state has a spec, and reports the cell that has the name. */
    void bringBack(String path, Consumer<@Nullable Cell> callback) {
        var name = topOf(path);
        read(
                "/" + name,
                stored -> {
                    var parts = StateParts.read(stored.entries());
                    var storedSpec = parts.activationRecord().bytes();
                    if (storedSpec != null && !parts.isDeleted()) {
                        spawn("/" + name, storedSpec, false);
                    } else if (!parts.isDeleted() && isKeyed("/" + name, stored)) {
                        spawn("/" + name, () -> Reactivation.placeholder(typeOf(stored)));
                    }
                },
                () -> callback.accept(actors.get(name)));
    }

    /** Reactivates the receiver of a delivery. Its own stored spec is preferred to the sender's copy. */
    void reactivate(List<String> names, ActorType<?, ?> type, byte @Nullable [] storedSpec, Runnable done) {
        var name = names.getFirst();
        var below = names.subList(1, names.size());
        Runnable findChild = () -> {
            var top = running(name);
            if (top == null || below.isEmpty() || !type.durable()) {
                done.run();
            } else {
                top.addPlaceholder(below, type, added -> done.run());
            }
        };
        var top = running(name);
        if (name.contains("/") || (top != null && (storedSpec == null || !top.isPlaceholder()))) {
            findChild.run(); // the cluster reactivates its own actors
            return;
        }
        var path = "/" + name;
        read(
                path,
                stored -> {
                    var own =
                            StateParts.read(stored.entries()).activationRecord().bytes();
                    var chosen = own != null ? own : storedSpec;
                    if (chosen != null) {
                        spawn(path, chosen, !below.isEmpty());
                    } else if (below.isEmpty() && type.durable() && environment.journal(path) != null) {
                        spawn(path, () -> Reactivation.placeholder(type));
                    }
                },
                findChild);
    }

    private @Nullable Cell running(String name) {
        var cell = actors.get(name);
        return cell == null || cell.isTerminating() ? null : cell;
    }

    private void read(String path, Consumer<Stored> action) {
        read(path, action, () -> {});
    }

    /** A journal that can't be read has already reported its failure to the actors that write to it. */
    private void read(String path, Consumer<Stored> action, Runnable finish) {
        var journal = path.startsWith("/") ? environment.journal(path) : null;
        var reading = journal == null ? environment.readForInspection(path) : journal.readAsync(path);
        var _ = reading.whenCompleteAsync(
                (stored, failure) -> {
                    try {
                        if (stored != null) {
                            action.accept(stored);
                        }
                    } catch (CodecException | IllegalArgumentException e) {
                        gate.postpone(path);
                        environment
                                .effects()
                                .warnOfStranded(path, "this program can't create the actor: " + e.getMessage());
                    } finally {
                        finish.run();
                    }
                },
                environment.callbacks());
    }

    private @Nullable Cell spawn(String path, byte[] storedSpec, boolean forDescendant) {
        return spawn(
                path,
                () -> Reactivation.of(
                        StoredSpec.read(storedSpec, environment.types(), environment.surroundings(path)),
                        forDescendant
                                ? Reactivation.WithoutState.START_UNLESS_DELETED
                                : Reactivation.WithoutState.STAY_DORMANT));
    }

    /** Returns null if the system is closing, in which case its next run does the work. */
    private @Nullable Cell spawn(String path, Supplier<Reactivation> reactivation) {
        try {
            return environment.spawner().reactivate(topOf(path), reactivation.get());
        } catch (IllegalStateException closing) {
            return null;
        }
    }

    private void postpone(String path, String reason) {
        if (gate.postpone(path).compareTo(WakeUpGate.QUIET_TIME) >= 0) {
            environment.effects().warnOfStranded(path, reason);
        }
    }

    private static String topOf(String path) {
        return path.substring(1).split("/", 2)[0];
    }

    private ActorType<?, ?> typeOf(Stored stored) {
        return environment.types().require(StoredState.of(stored.entries()).type());
    }

    /** An idle keyed actor stores no spec. The spawner creates it from its name, in place of a placeholder. */
    private boolean isKeyed(String path, Stored stored) {
        return environment.activatesKeys() && !stored.entries().isEmpty() && KeyType.isKey(typeOf(stored), topOf(path));
    }
}
