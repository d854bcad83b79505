package dev.casty.runtime.durable.fields;

import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts an actor's fields back to the version that the previous release can read. Edits can't be converted, so every change
 * of a field is written as a snapshot. Confined to the actor's thread.
 *
 * <p>A faulty migration must not destroy what the previous release has stored. A value that doesn't survive the round trip
 * is therefore written back as it was, and a change that would overwrite it fails.
 *
 * @param <A> the actor's class
 */
final class StateReversion<A> {
    private final StateType<A> type;
    private final int version;
    private final StateEncoder encoder;

    /** The converted fields as of the last change; null until there is one. */
    private @Nullable SortedMap<String, StoredField> reverted;

    private boolean isUnwritten;

    /** The fields as they were loaded, until the first change has determined their {@link #losses}. */
    private @Nullable StateMigration loaded;

    private List<RevertLoss> losses = List.of();

    StateReversion(StateType<A> type, int version, StateEncoder encoder, StateMigration loaded) {
        this.loaded = loaded;
        this.type = type;
        this.version = version;
        this.encoder = encoder;
    }

    /** Converts the current fields. If that throws, nothing has changed. */
    void update(List<FieldTracker<A>> fields, A actor, UnknownData unknown) {
        reverted = new TreeMap<>(convert(fields, actor, unknown, false).fields());
        isUnwritten = true;
    }

    /**
     * Removes the sensitive parts of the originals, and those that the actor has changed. A snapshot must follow.
     *
     * @throws IllegalStateException if the remaining parts don't fit the current fields; nothing has changed then
     */
    void eraseOriginals(List<FieldTracker<A>> fields, A actor, UnknownData unknown) {
        convert(fields, actor, unknown, true);
        reverted = null;
    }

    private StateMigration convert(List<FieldTracker<A>> fields, A actor, UnknownData unknown, boolean erases) {
        var converted = new StateMigration(type, encoder);
        for (int field = 0; field < fields.size(); field++) {
            var name = type.key(field).name();
            var value = new StoredField(fields.get(field).encodeFully(actor).value(), type.signature(field));
            converted.fields().put(name, unknown.fields().getOrDefault(name, value));
        }
        var remaining = new ArrayList<RevertLoss>();
        for (int to = type.version() - 1; to >= version; to--) {
            try {
                var earlier = converted.copy();
                type.revert(to, earlier);
                var kept = lossesOf(to)
                        .flatMap(each -> erases ? each.erased(type, earlier).stream() : Stream.of(each))
                        .toList();
                converted = restore(to, kept, earlier);
                remaining.addAll(kept);
            } catch (Exception e) {
                throw new IllegalStateException(
                        "the state of " + type.name() + " can't be stored in version " + to + ": "
                                + Descriptions.describe(e),
                        e);
            }
        }
        losses = remaining;
        return converted;
    }

    private Stream<RevertLoss> lossesOf(int to) throws Exception {
        if (loaded != null) {
            losses = RevertLoss.find(type, loaded, version);
            loaded = null;
        }
        return losses.stream().filter(each -> each.version() == to);
    }

    /** Returns a reverted state with its originals. */
    private static StateMigration restore(int to, List<RevertLoss> kept, StateMigration earlier) {
        if (kept.isEmpty()) {
            return earlier;
        }
        var withOriginals = earlier.copy();
        kept.forEach(each -> each.undoIn(withOriginals));
        if (migrated(to, withOriginals).differences(migrated(to, earlier)).isEmpty()) {
            return withOriginals;
        }
        // The migration combines an original with a field that has changed.
        for (var each : kept) {
            if (each.original() != null) {
                throw new IllegalStateException(each.describe());
            }
        }
        return earlier;
    }

    private static StateMigration migrated(int from, StateMigration state) {
        var copy = state.copy();
        copy.migrate(from);
        return copy;
    }

    /** Returns the names of the fields that are written back with their original values. */
    Stream<String> originals() {
        return losses.stream().filter(each -> each.original() != null).map(RevertLoss::field);
    }

    boolean isUnwritten() {
        return isUnwritten;
    }

    /** Returns the fields for a snapshot, in a new map. */
    SortedMap<String, StoredField> takeFields(List<FieldTracker<A>> fields, A actor, UnknownData unknown) {
        if (reverted == null) {
            update(fields, actor, unknown);
        }
        isUnwritten = false;
        var stored = new TreeMap<>(Objects.requireNonNull(reverted, "reverted"));
        unknown.unknownFields(type)
                .forEach(each -> stored.putIfAbsent(each, unknown.fields().get(each)));
        return stored;
    }

    int version() {
        return version;
    }
}
