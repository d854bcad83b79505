package dev.casty.runtime.durable.fields;

import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.StateType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Parses an actor's journal entries into its {@link TrackedState}, and migrates what they contain. It is discarded when
 * the first instance is restored.
 *
 * @param <A> the actor's class
 */
final class StateLoader<A> {
    /** The key of the time in a {@link WakeTime}, which only journals read. */
    private static final String WAKE_TIME = "";

    private final TrackedState<A> state;
    private final StateType<A> type;

    /** The loaded fields that the class lacks. */
    private final Map<String, StoredField> others = new HashMap<>();

    StateLoader(TrackedState<A> state) {
        this.state = state;
        type = state.type;
    }

    void load(byte[] entry) {
        var in = state.encoder.reader(entry);
        try {
            do {
                loadNext(in, entry);
            } while (in.hasRemaining());
        } catch (CodecException e) {
            throw new StateException("the stored state of " + type.name() + " is not in Casty's format", e);
        }
    }

    private void loadNext(Unpacker in, byte[] entry) {
        var values = new EntrySignatures();
        var signatures = JoinedSignatures.NONE;
        var writer = type.name();
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var key = in.unpackKey();
            switch (key) {
                case EntryWriter.TYPE -> writer = loadType(in.unpackString());
                case EntryWriter.VERSION -> {
                    loadVersion(in.unpackInt());
                    values.skip(); // an imported state has it among the fields, with a signature
                }
                case EntryWriter.BEHAVIORS -> {
                    state.behaviors = value(in, entry);
                    values.add(type.behaviorSignature(), each -> state.storedBehaviorSignature = each);
                }
                case EntryWriter.SIGNATURES -> signatures = signatures.and(in.unpackString());
                case EntryWriter.EDITS -> signatures = loadEdits(in, entry, signatures);
                case WAKE_TIME, FormatGuard.KEY -> in.skip();
                case EntryWriter.ACTIVATION_RECORD,
                        EntryWriter.REMINDERS,
                        EntryWriter.OUTBOX,
                        EntryWriter.MARKS,
                        EntryWriter.STASH,
                        EntryWriter.REQUESTS,
                        EntryWriter.CALLS,
                        EntryWriter.EVENTS,
                        EntryWriter.TOMBSTONE -> state.parts().load(key, in);
                default -> {
                    checkType(writer);
                    checkShape(key);
                    loadField(key, value(in, entry), values);
                }
            }
        }
        if (!state.isDeleted()) {
            checkType(writer); // after a deletion, the name is free for any class
        }
        if (!signatures.types().isEmpty()) {
            values.distribute(signatures);
        }
    }

    private void loadVersion(int version) {
        if (state.migration == null && version > 1) {
            state.migration = new StateMigration(type, state.encoder); // it will reject the state as too new
        }
        if (state.migration != null) {
            state.migration.loadVersion(version);
        }
    }

    private void loadField(String name, byte[] value, EntrySignatures values) {
        int number = type.numberOf(name);
        if (number < 0 || state.migration != null) {
            untracked(name).load(value, number < 0 ? Signatures.UNKNOWN : type.signature(number), values);
        } else {
            var field = state.fields.get(number);
            field.load(value);
            values.add(field.signature(), field::loadSignature);
        }
    }

    /** Returns the holder of a field that no tracker takes yet, because it may be migrated or the class lacks it. */
    private StoredField untracked(String name) {
        var fields = state.migration == null ? others : state.migration.fields();
        return fields.computeIfAbsent(name, _ -> new StoredField());
    }

    /** Loads the edits of collections, and returns the entry's signatures with any that are stored among them. */
    private JoinedSignatures loadEdits(Unpacker in, byte[] entry, JoinedSignatures earlier) {
        var signatures = earlier;
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var name = in.unpackKey();
            if (name.equals(EntryWriter.SIGNATURES)) {
                signatures = signatures.and(in.unpackString());
            } else if (state.migration == null && type.numberOf(name) >= 0) {
                state.fields.get(type.numberOf(name)).loadEdits(value(in, entry));
            } else {
                untracked(name).edits.add(value(in, entry));
            }
        }
        return signatures;
    }

    private static byte[] value(Unpacker in, byte[] entry) {
        int start = in.offset();
        in.skip();
        return Arrays.copyOfRange(entry, start, in.offset());
    }

    private String loadType(String stored) {
        if (FormatGuard.isMarker(stored)) {
            return type.name();
        }
        state.isTypeStored = true;
        state.namesClass = true;
        return stored;
    }

    private void checkType(String stored) {
        if (!stored.equals(type.name())) {
            throw new StateException(
                    "the state under this name was written by an actor of the class " + stored + ", not " + type.name()
                            + ". Use another name or delete that state; if the class was renamed, annotate it with"
                            + " @StableName(\"" + stored + "\")",
                    null);
        }
    }

    /** Fields may be added and removed, but a class can't switch between fields and a {@code @SaveState} method. */
    private void checkShape(String key) {
        boolean stored = key.equals(StateType.CUSTOM);
        if (stored != (type.numberOf(StateType.CUSTOM) >= 0)) {
            throw new StateException(
                    "the state of " + type.name() + " was written "
                            + (stored
                                    ? "by a @SaveState method, but the class no longer has one"
                                    : "field by field, but the class now has a @SaveState method")
                            + ". Revert that change, or delete the state",
                    null);
        }
    }

    /** Migrates the loaded fields, and sets aside the stored data that the class doesn't know. */
    void finish() {
        migrate();
        state.unknown = findUnknown();
    }

    private void migrate() {
        var pending = state.migration;
        if (pending == null || pending.needsSnapshot()) {
            return;
        }
        int version = pending.versionToWrite(state.isDeleted());
        state.reversion =
                version < type.version() ? new StateReversion<>(type, version, state.encoder, pending.copy()) : null;
        pending.migrateInto(state.fields, others, state.isDeleted(), version);
        if (!pending.needsSnapshot()) {
            state.isTypeStored &=
                    !pending.isOutdated(version); // no fields to convert, but the first ones must carry their version
            state.migration = null;
        }
    }

    private UnknownData findUnknown() {
        for (var each : state.fields) {
            var loaded = each.loadedAsOtherType();
            if (loaded != null) {
                others.put(type.key(each.field).name(), loaded);
            }
        }
        if (!Arrays.equals(state.behaviors, TrackedState.NO_BEHAVIORS)) {
            others.put(EntryWriter.BEHAVIORS, new StoredField(state.behaviors, state.storedBehaviorSignature));
        }
        return others.isEmpty() ? UnknownData.NONE : UnknownData.among(others, type);
    }
}
