package dev.casty.runtime.durable.fields;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.format.StateDelta;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.spi.Detection;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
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
    private @Nullable SortedMap<String, StateMigration.StoredField> reverted;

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
    void update(List<FieldTracker<A>> fields, A actor) {
        var converted = new StateMigration(type, encoder);
        for (int field = 0; field < fields.size(); field++) {
            var value = fields.get(field).encodeFully(actor).value();
            converted.put(
                    type.key(field).name(),
                    type.signature(field),
                    out -> out.buffer().writeBytes(value));
        }
        for (int to = type.version() - 1; to >= version; to--) {
            try {
                converted = revert(to, converted);
            } catch (Exception e) {
                throw new IllegalStateException(
                        "the state of " + type.name() + " can't be stored in version " + to + ": "
                                + Descriptions.describe(e),
                        e);
            }
        }
        reverted = new TreeMap<>(converted.fields());
        isUnwritten = true;
    }

    private StateMigration revert(int to, StateMigration state) throws Exception {
        if (loaded != null) {
            losses = RevertLoss.find(type, loaded, version);
            loaded = null;
        }
        var earlier = state.copy();
        type.revert(to, earlier);
        var kept = losses.stream().filter(each -> each.version() == to).toList();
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

    /** Lets the next snapshot overwrite the values that only the previous release can see. */
    void forgetOriginals() {
        if (!losses.isEmpty()) {
            reverted = null;
        }
        loaded = null;
        losses = List.of();
    }

    boolean isUnwritten() {
        return isUnwritten;
    }

    byte[] snapshot(List<FieldTracker<A>> fields, A actor, byte[] behaviors, @Nullable PartChanges parts) {
        if (reverted == null) {
            update(fields, actor);
        }
        var stored = Objects.requireNonNull(reverted, "reverted");
        var values = stored.values().stream()
                .map(each -> new FieldChange(each.value, false))
                .toArray(FieldChange[]::new);
        isUnwritten = false;
        return EntryWriter.write(
                new Layout(type, stored), version, new StateDelta(values, behaviors, true, true, parts), encoder);
    }

    /** Describes the earlier version's fields to the {@link EntryWriter}, which reads no instance. */
    private static final class Layout extends StateType<Object> {
        private final StateType<?> current;
        private final List<String> signatures;

        Layout(StateType<?> current, SortedMap<String, StateMigration.StoredField> fields) {
            super(fields.keySet().toArray(String[]::new));
            this.current = current;
            signatures = fields.values().stream().map(each -> each.signature).toList();
        }

        @Override
        public String name() {
            return current.name();
        }

        @Override
        public String signature(int field) {
            return signatures.get(field);
        }

        @Override
        public String behaviorSignature() {
            return current.behaviorSignature();
        }

        @Override
        public Detection detection(int field) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void write(Object actor, int field, Packer out) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void read(Object actor, int field, Unpacker in) {
            throw new UnsupportedOperationException();
        }
    }
}
