package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.journal.QueryableState;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.fields.FieldTracker.Copy;
import dev.casty.runtime.durable.format.ChangeEntry;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.format.StateDelta;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.format.StateSchema;
import dev.casty.runtime.durable.json.JsonState;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.tracked.EditRecorder;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.spi.Restored;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts between an actor's fields and journal entries: it restores an instance from stored entries, and detects and
 * encodes what each handler changes. Confined to the actor's thread.
 *
 * <p>{@link EntryWriter} describes the entry format. A field that was added to the class is written with the next
 * change to any part of the state, or at once if its initial value is not the null or zero that a migration would get.
 *
 * @param <A> the actor's class
 */
public final class StateTracker<A> {
    private static final byte[] NO_BEHAVIORS = {(byte) 0x90};
    /** The key of the time in a {@link WakeTime}, which only journals read. */
    private static final String WAKE_TIME = "";

    private final StateType<A> type;
    private final StateEncoder encoder;
    private final EditRecorder recorder = new EditRecorder();
    private final List<FieldTracker<A>> fields;
    private final boolean isSelfContained;
    private byte[] behaviors = NO_BEHAVIORS;
    /** The signature of the behaviors in the journal. */
    private String behaviorSignature = Signatures.UNKNOWN;

    private boolean isTypeStored;
    private boolean namesClass;

    /** Present only for a versioned state, from loading until the journal has it in the class's version. */
    private @Nullable StateMigration migration;

    /** The loaded fields that the class lacks, until the first instance is restored. */
    private @Nullable Map<String, StoredField> others = new HashMap<>();

    private UnknownData unknown = UnknownData.NONE;

    /** Whether {@link #unknown} has changed, which only a snapshot can store. */
    private boolean isUnknownUnwritten;

    /** Created on first use. */
    private @Nullable StateParts parts;

    /** Present only if the class has a view. */
    private final @Nullable ViewRowTracker<A> row;

    /** Whether a field that was added to the class has an initial value that the journal must get. */
    private boolean hasUnstoredValue;

    /** Present while the state is written in an earlier version. */
    private @Nullable StateReversion<A> reversion;

    /** Present only if handlers can be {@linkplain #rollBack rolled back} in place. */
    private @Nullable FieldBaselines<A> baselines;

    public StateTracker(StateType<A> type, Surroundings surroundings) {
        this.type = type;
        encoder = new StateEncoder(surroundings);
        fields = new ArrayList<>(type.size());
        for (int field = 0; field < type.size(); field++) {
            fields.add(FieldTracker.of(type, field, encoder, recorder));
        }
        isSelfContained = fields.stream().noneMatch(CollectionTracker.class::isInstance);
        var view = type.view();
        row = view == null ? null : new ViewRowTracker<>(view);
        migration = type.version() > 1 ? new StateMigration(type, encoder) : null;
    }

    // ---- recovery

    /**
     * Loads a journal entry; entries must be loaded oldest first. A snapshot may be followed by changes in the same
     * entry, which are loaded as if they were separate entries.
     */
    public void load(byte[] entry) {
        var in = encoder.reader(entry);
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
                    behaviors = value(in, entry);
                    values.add(type.behaviorSignature(), each -> behaviorSignature = each);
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
                        EntryWriter.TOMBSTONE -> parts().load(key, in);
                default -> {
                    checkType(writer);
                    checkShape(key);
                    loadField(key, value(in, entry), values);
                }
            }
        }
        if (!isDeleted()) {
            checkType(writer); // after a deletion, the name is free for any class
        }
        if (!signatures.types().isEmpty()) {
            values.distribute(signatures);
        }
    }

    private void loadVersion(int version) {
        if (migration == null && version > 1) {
            migration = new StateMigration(type, encoder); // it will reject the state as too new
        }
        if (migration != null) {
            migration.loadVersion(version);
        }
    }

    private void loadField(String name, byte[] value, EntrySignatures values) {
        if (migration != null) {
            migration.load(name, value, values);
            return;
        }
        int number = type.numberOf(name);
        if (number < 0) {
            other(name).load(value, Signatures.UNKNOWN, values);
        } else {
            var field = fields.get(number);
            field.load(value);
            values.add(field.signature(), field::loadSignature);
        }
    }

    private StoredField other(String name) {
        return Objects.requireNonNull(others, "others").computeIfAbsent(name, any -> new StoredField());
    }

    /** Loads the edits of collections, and returns the entry's signatures with any that are stored among them. */
    private JoinedSignatures loadEdits(Unpacker in, byte[] entry, JoinedSignatures earlier) {
        var signatures = earlier;
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            var name = in.unpackKey();
            if (name.equals(EntryWriter.SIGNATURES)) {
                signatures = signatures.and(in.unpackString());
            } else if (migration != null) {
                migration.loadEdits(name, value(in, entry));
            } else if (type.numberOf(name) >= 0) {
                fields.get(type.numberOf(name)).loadEdits(value(in, entry));
            } else {
                other(name).edits.add(value(in, entry));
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
        isTypeStored = true;
        namesClass = true;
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

    /** Whether every field has an encoded copy here. If not, restoring another instance must reread the journal. */
    public boolean isSelfContained() {
        return isSelfContained;
    }

    /** Restores the state into a new instance and starts tracking it. Returns its behavior stack, bottom first. */
    public List<Restored<?>> restore(A actor) {
        if (others != null) {
            migrate(others);
            unknown = findUnknown(others);
            others = null;
        }
        var reverts = Arrays.equals(behaviors, NO_BEHAVIORS)
                ? List.<Runnable>of()
                : fields.stream().map(each -> each.revertToLoaded(actor)).toList();
        fields.forEach(each -> each.restore(actor));
        recorder.reset();
        var stack = readBehaviors(actor, behaviors, behaviorSignature);
        // Undo the side effects of the behaviors' constructors, which were persisted when they first ran.
        reverts.forEach(Runnable::run);
        recorder.reset();
        boolean hasStoredFields = !isDeleted() && fields.stream().anyMatch(FieldTracker::isStored);
        hasUnstoredValue = hasStoredFields && fields.stream().anyMatch(each -> !each.isStored() && !each.isZero(actor));
        if (row != null) {
            row.restored(actor, hasStoredFields);
        }
        return stack;
    }

    /** Returns the numbers of the fields that the restored state lacks, if an activation would store them at once. */
    public List<Integer> unstoredFields() {
        return hasUnstoredValue
                ? fields.stream()
                        .filter(each -> !each.isStored())
                        .map(each -> each.field)
                        .toList()
                : List.of();
    }

    private UnknownData findUnknown(Map<String, StoredField> candidates) {
        for (var each : fields) {
            var loaded = each.loadedAsOtherType();
            if (loaded != null) {
                candidates.put(type.key(each.field).name(), loaded);
            }
        }
        if (!Arrays.equals(behaviors, NO_BEHAVIORS)) {
            candidates.put(EntryWriter.BEHAVIORS, new StoredField(behaviors, behaviorSignature));
        }
        return candidates.isEmpty() ? UnknownData.NONE : UnknownData.among(candidates, type);
    }

    /** Returns the names of the stored fields that the class lacks, and that snapshots keep. */
    public List<String> unknownFields() {
        return unknown.unknownFields(type);
    }

    /** Returns the names of the fields whose stored values are kept because reverting doesn't restore them. */
    public List<String> originalFields() {
        return reversion == null ? List.of() : reversion.originals().toList();
    }

    private void migrate(Map<String, StoredField> others) {
        var pending = migration;
        if (pending == null || pending.needsSnapshot()) {
            return;
        }
        int version = pending.versionToWrite(isDeleted());
        reversion = version < type.version() ? new StateReversion<>(type, version, encoder, pending.copy()) : null;
        pending.migrateInto(fields, others, isDeleted(), version);
        if (!pending.needsSnapshot()) {
            isTypeStored &=
                    !pending.isOutdated(version); // no fields to convert, but the first ones must carry their version
            migration = null;
        }
    }

    /** Returns the loaded fields in the class's version, by name. Only for a state that has been loaded but not restored. */
    public Map<String, byte[]> migratedFields() {
        return Objects.requireNonNull(migration, "migration").migratedValues();
    }

    /**
     * Tries the migrations of a state that has been loaded but not restored, and the inverses that would write it.
     *
     * @return the fields that a migration takes, but that the state lacks
     * @throws StateException if a migration fails, or a stored value doesn't survive being migrated and reverted
     */
    public List<String> checkMigration() {
        var stored = Objects.requireNonNull(migration, "migration");
        var lacking = List.copyOf(stored.migratedTo(type.version()).lacking());
        RevertLoss.requireNone(type, stored);
        return lacking;
    }

    /**
     * Prepares for an erasure, which also covers stored values that the instance doesn't have. A snapshot must follow.
     *
     * @throws StateException if the instance has lost a record with an unknown component that is not sensitive
     */
    public void eraseUnknown(A actor, List<Behavior> stack) {
        unknown = unknown.erased(
                name -> name.equals(EntryWriter.BEHAVIORS)
                        ? encoder.encode(out -> write(stack, out))
                        : fields.get(type.numberOf(name)).encodeFully(actor).value(),
                type);
        if (reversion != null) {
            reversion.eraseOriginals(fields, actor, unknown);
        }
    }

    /** Whether the next entry with fields must be a snapshot, because the journal has an older version of them. */
    private boolean isMigrated() {
        return migration != null && migration.needsSnapshot();
    }

    /** Whether the next entry must be a snapshot, because fields have changed that are stored in another form. */
    public boolean needsSnapshot() {
        return isMigrated() || isUnknownUnwritten || reversion != null && reversion.isUnwritten();
    }

    /** Records that a snapshot of the migrated state is being written. */
    public void migrationWritten() {
        migration = null;
    }

    private List<Restored<?>> readBehaviors(A actor, byte[] stack, String signature) {
        var restored = new ArrayList<Restored<?>>();
        var in = encoder.reader(stack);
        try {
            Signatures.requireReadable(signature, type.behaviorSignature());
            for (int left = in.unpackArrayHeader(); left > 0; left--) {
                restored.add(type.readBehavior(actor, in));
            }
        } catch (RuntimeException e) { // from a codec, or from the constructor of a behavior
            throw new StateException(
                    "a behavior of " + type.name() + " can't be restored: " + FieldTracker.reason(e), e);
        }
        return restored;
    }

    /** Recreates a behavior for the given instance. */
    public Restored<?> recreate(A actor, Behavior behavior) {
        return readBehaviors(actor, encoder.encode(out -> write(List.of(behavior), out)), type.behaviorSignature())
                .getFirst();
    }

    // ---- change detection

    /**
     * Returns the changes since the last call and makes them the new baseline, or returns null if there are none.
     *
     * @param stack the behavior stack, bottom first
     * @param pending an earlier entry that may not have been written yet; the changes are coalesced with it if possible
     * @throws CodecException if a value can't be encoded, in which case the baseline is unchanged
     */
    public @Nullable ChangeEntry changes(A actor, List<Behavior> stack, @Nullable ChangeEntry pending) {
        return changes(actor, stack, pending, false);
    }

    /** With {@code ignoresReceipts}, new deduplication marks and stored replies alone don't count as a change. */
    public @Nullable ChangeEntry changes(
            A actor, List<Behavior> stack, @Nullable ChangeEntry pending, boolean ignoresReceipts) {
        var changed = detect(actor);
        var newBehaviors = encodeIfChanged(stack);
        var partChanges = parts == null ? null : parts.changes(encoder, ignoresReceipts);
        if (!isMigrated()
                && !hasUnstoredValue
                && changed == null
                && newBehaviors == null
                && (partChanges == null || !partChanges.needsEntry())) {
            return null;
        }
        var nextUnknown = unknown.isEmpty() ? unknown : unknownAfter(actor, changed, newBehaviors);
        boolean touchesUnknown = !unknown.isEmpty() && touchesUnknown(changed, newBehaviors);
        var fieldChanges = changed == null ? new @Nullable FieldChange[fields.size()] : changed;
        addUnstored(actor, fieldChanges);
        var own = new StateDelta(
                fieldChanges, newBehaviors, !isTypeStored, hasNewSignature(fieldChanges, newBehaviors), partChanges);
        var coalesced = pending == null ? null : own.mergedAfter(pending.merged(), encoder);
        var all = coalesced == null ? own : coalesced;
        var changes = new ChangeEntry(own, all, EntryWriter.write(type, all, encoder), queryable(actor));
        boolean changesFields = !isTypeStored || isDeleted() || hasAny(fieldChanges);
        var rowUpdate = row != null && changesFields ? row.afterChange(actor) : null;
        if (reversion != null && changesFields) {
            reversion.update(fields, actor, nextUnknown);
        }
        if (row != null && rowUpdate != null) {
            row.accept(rowUpdate);
        }
        isTypeStored = true;
        namesClass = true;
        hasUnstoredValue = false;
        unknown = nextUnknown;
        isUnknownUnwritten |= touchesUnknown;
        if (newBehaviors != null) {
            behaviors = newBehaviors;
            behaviorSignature = type.behaviorSignature();
        }
        // Accept only after all fields are encoded, because two fields may share a collection.
        for (int field = 0; field < fieldChanges.length; field++) {
            var change = fieldChanges[field];
            if (change != null) {
                fields.get(field).accept(actor, change);
                if (baselines != null) {
                    baselines.accept(actor, field, change);
                }
            }
        }
        if (parts != null) {
            parts.accept();
        }
        return changes;
    }

    private UnknownData unknownAfter(A actor, @Nullable FieldChange @Nullable [] changed, byte @Nullable [] stack) {
        return unknown.after(
                name -> {
                    int field = type.numberOf(name);
                    if (field < 0) {
                        return stack;
                    }
                    return changed == null || changed[field] == null
                            ? null
                            : fields.get(field).encodeFully(actor).value();
                },
                name -> type.numberOf(name) < 0
                        || fields.get(type.numberOf(name)).holdsSequence(),
                type);
    }

    private boolean touchesUnknown(@Nullable FieldChange @Nullable [] changed, byte @Nullable [] stack) {
        return unknown.fields().keySet().stream().anyMatch(name -> {
            int field = type.numberOf(name);
            return field < 0
                    ? stack != null && name.equals(EntryWriter.BEHAVIORS)
                    : changed != null && changed[field] != null;
        });
    }

    /** See {@link ViewRowTracker#rewrite}. */
    public void rewriteRow(A actor) {
        if (row != null) {
            row.rewrite(actor);
        }
    }

    /** See {@link ViewRowTracker#unlist}. */
    public void unlist() {
        if (row != null) {
            row.unlist();
        }
    }

    /** Returns the row and the events that the entry which is about to be appended must commit. */
    public Attachments takeAttachments() {
        var events = parts != null && parts.hasEvents() ? parts.events().takeRecords() : List.<LogRecord>of();
        if (row != null && row.isUnwritten()) {
            return row.take(events);
        }
        return events.isEmpty() ? Attachments.NONE : new Attachments(null, events, List.of(), false);
    }

    private static boolean hasAny(@Nullable FieldChange[] changes) {
        for (var each : changes) {
            if (each != null) {
                return true;
            }
        }
        return false;
    }

    // ---- rolling back in place

    /** Prepares for {@link #rollBack}. The instance must have no undetected changes. */
    public void keepBaselines(A actor) {
        baselines = new FieldBaselines<>(fields, actor);
    }

    /**
     * Sets the fields back to their values after the last handler, and returns whether the state had changed.
     *
     * @param stack the current behavior stack, bottom first
     * @param replaceStack gets the recreated behaviors, if they have changed
     */
    public boolean rollBack(A actor, List<Behavior> stack, Consumer<List<Restored<?>>> replaceStack) {
        var kept = Objects.requireNonNull(baselines, "baselines");
        boolean hasChanged = kept.rollBack(actor);
        if (isChanged(stack)) {
            replaceStack.accept(readBehaviors(actor, behaviors, behaviorSignature));
            kept.rollBack(actor); // the side effects of their constructors
            hasChanged = true;
        }
        recorder.reset();
        return hasChanged;
    }

    private boolean isChanged(List<Behavior> stack) {
        try {
            return encodeIfChanged(stack) != null;
        } catch (CodecException e) {
            return true;
        }
    }

    // ---- parts

    /** Returns the parts, creating them if necessary. */
    public StateParts parts() {
        var known = parts;
        if (known == null) {
            known = new StateParts();
            parts = known;
        }
        return known;
    }

    public @Nullable StateParts partsIfAny() {
        return parts;
    }

    /** Takes over the parts of the tracker that this one replaces, because they include unwritten outcomes. */
    public void keepPartsOf(StateTracker<A> previous) {
        parts = previous.parts;
    }

    /** Whether an entry names the actor's class, as its first change and every snapshot do. */
    public boolean namesClass() {
        return namesClass;
    }

    /** Whether the entries are a tombstone. */
    public boolean isDeleted() {
        return parts != null && parts.isDeleted();
    }

    /** Returns an entry with the changes of the parts alone, or null if there are none. Needs no instance. */
    public byte @Nullable [] partChanges(boolean hasType) {
        var changes = parts().changes(encoder);
        if (changes == null || changes.count() == 0) {
            return null;
        }
        parts().accept();
        return withoutFields(hasType, changes);
    }

    /** Returns the snapshot of a deleted state. */
    public byte[] tombstone() {
        return withoutFields(true, parts().snapshot(encoder));
    }

    private byte[] withoutFields(boolean hasType, @Nullable PartChanges changes) {
        return EntryWriter.write(
                StateSchema.of(type),
                type.revertsTo(),
                new StateDelta(new FieldChange[fields.size()], null, hasType, false, changes),
                encoder);
    }

    public byte[] encode(Consumer<Packer> writing) {
        return encoder.encode(writing);
    }

    /** Whether any value that is being written has a different signature in the journal, or none. */
    private boolean hasNewSignature(@Nullable FieldChange[] changes, byte @Nullable [] stack) {
        for (int field = 0; field < changes.length; field++) {
            var change = changes[field];
            if (change != null && !change.isEdits() && fields.get(field).hasNewSignature()) {
                return true;
            }
        }
        return stack != null && !type.behaviorSignature().equals(behaviorSignature);
    }

    /**
     * Adds the fields that the journal doesn't have yet, even if they are unchanged, because the constructor may
     * initialize them differently next time, for example with a timestamp or a random number.
     */
    private void addUnstored(A actor, @Nullable FieldChange[] changes) {
        for (int field = 0; field < changes.length; field++) {
            var tracker = fields.get(field);
            if (changes[field] == null && (isMigrated() || !tracker.isStored())) {
                changes[field] = tracker.encodeFully(actor);
            }
        }
    }

    /** Re-encodes the last handler's changes as a separate entry, after coalescing has failed. */
    public ChangeEntry withoutPending(ChangeEntry coalesced) {
        var own = coalesced.own();
        return new ChangeEntry(own, own, EntryWriter.write(type, own, encoder), coalesced.queryable());
    }

    /** Returns the source of the state for SQL queries, or null if the class is not queryable. */
    public @Nullable Supplier<QueryableState> queryable(A actor) {
        return type.queryable() == null
                ? null
                : () -> JsonState.of(
                        type, field -> fields.get(field).valueUpTo(JsonState.MAX_FIELD_BYTES, actor), behaviors);
    }

    private @Nullable FieldChange @Nullable [] detect(A actor) {
        @Nullable FieldChange @Nullable [] changes = null;
        for (int field = 0; field < fields.size(); field++) {
            var change = fields.get(field).change(actor);
            if (change != null) {
                changes = changes == null ? new FieldChange[fields.size()] : changes;
                changes[field] = change;
            }
        }
        recorder.reset();
        return changes;
    }

    private byte @Nullable [] encodeIfChanged(List<Behavior> stack) {
        return stack.isEmpty() && Arrays.equals(behaviors, NO_BEHAVIORS)
                ? null
                : encoder.encodeIfChanged(out -> write(stack, out), behaviors);
    }

    private void write(List<Behavior> stack, Packer out) {
        out.packArrayHeader(stack.size());
        stack.forEach(each -> type.writeBehavior(each, out));
    }

    // ---- the whole state

    /**
     * Copies the fields of one instance to another. Skips a {@code @LoadState} method, which expects a new instance.
     */
    public void copy(A from, A to) {
        if (type.numberOf(StateType.CUSTOM) < 0) {
            for (int field = 0; field < fields.size(); field++) {
                type.read(
                        to,
                        field,
                        encoder.reader(fields.get(field).encodeFully(from).value()));
            }
        }
    }

    /** Encodes the fields and behaviors of any instance, or returns null if that fails. */
    public byte @Nullable [] encodeAll(A actor, List<Behavior> stack) {
        try {
            var all = fields.stream().map(each -> each.encodeFully(actor)).toArray(FieldChange[]::new);
            return EntryWriter.write(
                    type, new StateDelta(all, encoder.encode(out -> write(stack, out)), false, false, null), encoder);
        } catch (RuntimeException e) { // from a codec, or from a @SaveState method
            return null;
        }
    }

    /**
     * Captures a snapshot of the state, which must have no undetected changes. The returned supplier encodes it, and
     * may run on any thread while the actor continues.
     */
    public Supplier<byte[]> snapshot(A actor) {
        isUnknownUnwritten = false;
        if (reversion != null || !unknown.isEmpty()) {
            var encoded = storedSnapshot(actor);
            return () -> encoded;
        }
        var copies = new @Nullable Copy[fields.size()];
        for (int field = 0; field < copies.length; field++) {
            var tracker = fields.get(field);
            copies[field] = tracker.isStored() ? tracker.copy(actor) : null;
        }
        var stack = behaviors;
        var all = parts == null ? null : parts.snapshot(encoder);
        return () -> encode(copies, stack, all);
    }

    private byte[] storedSnapshot(A actor) {
        var stored = reversion == null ? new TreeMap<>(unknown.fields()) : reversion.takeFields(fields, actor, unknown);
        for (var each : fields) {
            if (reversion == null && each.isStored()) {
                stored.computeIfAbsent(
                        type.key(each.field).name(),
                        any -> new StoredField(each.copy(actor).encode(encoder), each.signature()));
            }
        }
        stored.remove(EntryWriter.BEHAVIORS);
        return StoredSnapshot.encode(
                type.name(),
                reversion == null ? type.version() : reversion.version(),
                stored,
                unknown.fields()
                        .getOrDefault(EntryWriter.BEHAVIORS, new StoredField(behaviors, type.behaviorSignature())),
                parts == null ? null : parts.snapshot(encoder),
                encoder);
    }

    /** Whether the class was compiled by a version of Casty that generates signatures. */
    private boolean hasSignatures() {
        return !type.behaviorSignature().equals(Signatures.UNKNOWN)
                || fields.stream().anyMatch(each -> !each.signature().equals(Signatures.UNKNOWN));
    }

    private byte[] encode(@Nullable Copy[] copies, byte[] stack, @Nullable PartChanges partValues) {
        var all = new @Nullable FieldChange[copies.length];
        for (int field = 0; field < all.length; field++) {
            var copy = copies[field];
            all[field] = copy == null ? null : new FieldChange(copy.encode(encoder), false);
        }
        return EntryWriter.write(type, new StateDelta(all, stack, true, hasSignatures(), partValues), encoder);
    }
}
