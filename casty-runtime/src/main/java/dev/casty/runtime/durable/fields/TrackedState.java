package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.StateException;
import dev.casty.codec.Key;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.journal.QueryableState;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.format.StateDelta;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.format.StateSchema;
import dev.casty.runtime.durable.json.JsonState;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.Restored;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One actor's state as of its last appended entry. {@link StateLoader} fills it, {@link ChangeDetector} advances
 * it after each handler, and {@link StateSnapshots} encodes all of it. Confined to the actor's thread, except for its
 * schema and {@link #encode}.
 *
 * @param <A> the actor's class
 */
final class TrackedState<A> implements StateSchema {
    static final byte[] NO_BEHAVIORS = {(byte) 0x90};

    final StateType<A> type;
    final StateEncoder encoder;
    final FieldTrackers<A> fields;
    private final boolean isCustom;

    /** Present only if the class has a view. */
    final @Nullable ViewRowTracker<A> row;

    /** The encoded behavior stack. */
    byte[] behaviors = NO_BEHAVIORS;

    String storedBehaviorSignature = Signatures.UNKNOWN;

    boolean isTypeStored;
    boolean namesClass;

    /** Whether a field that was added to the class has an initial value that the journal must get. */
    boolean hasUnstoredValue;

    /** The fields whose initial values would differ next time; null until an actor without a state has needed to know. */
    @Nullable
    List<Integer> varyingFields;

    /** Present only for a versioned state, from loading until the journal has it in the class's version. */
    @Nullable
    StateMigration migration;

    /** Present while the state is written in an earlier version. */
    @Nullable
    StateReversion<A> reversion;

    UnknownData unknown = UnknownData.NONE;

    /** Whether {@link #unknown} has changed, which only a snapshot can store. */
    boolean isUnknownUnwritten;

    /** Created on first use. */
    @Nullable
    StateParts parts;

    /** Present only if handlers can be rolled back in place. */
    @Nullable
    FieldBaselines<A> baselines;

    TrackedState(StateType<A> type, Surroundings surroundings) {
        this.type = type;
        encoder = new StateEncoder(surroundings);
        isCustom = type.numberOf(StateType.CUSTOM) >= 0;
        fields = new FieldTrackers<>(type, encoder);
        var view = type.view();
        row = view == null ? null : new ViewRowTracker<>(view);
        migration = type.version() > 1 ? new StateMigration(type, encoder) : null;
    }

    /** Returns the parts, creating them if necessary. */
    StateParts parts() {
        if (parts == null) {
            parts = new StateParts();
        }
        return parts;
    }

    /** Whether the entries are a tombstone. */
    boolean isDeleted() {
        return parts != null && parts.isDeleted();
    }

    /** Whether the next entry with fields must be a snapshot, because the journal has an older version of them. */
    boolean isMigrated() {
        return migration != null && migration.needsSnapshot();
    }

    /** Returns the source of the state for SQL queries, or null if the class is not queryable. */
    @Nullable
    Supplier<QueryableState> queryable(A actor) {
        return type.queryable() == null
                ? null
                : () -> JsonState.of(type, field -> queryableValue(field, actor), behaviors);
    }

    private byte @Nullable [] queryableValue(int field, A actor) {
        var tracker = fields.ifPresent(field);
        return tracker == null ? FieldTracker.NIL : tracker.valueUpTo(JsonState.MAX_FIELD_BYTES, actor);
    }

    // ---- behaviors

    List<Restored<?>> readBehaviors(A actor, byte[] stack, String signature) {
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

    byte[] encodeBehaviors(List<Behavior> stack) {
        return encoder.encode(out -> write(stack, out));
    }

    /** Returns null if the journal has this stack. */
    byte @Nullable [] encodeIfChanged(List<Behavior> stack) {
        return stack.isEmpty() && Arrays.equals(behaviors, NO_BEHAVIORS)
                ? null
                : encoder.encodeIfChanged(out -> write(stack, out), behaviors);
    }

    /** Visits the collections and maps in the behaviors' fields, at every depth. */
    void forEachCollection(List<Behavior> stack, Consumer<Object> visitor) {
        try {
            encoder.encode(out -> {
                out.enter(); // only what is nested in a value is reported
                write(stack, out.reportingNested(visitor));
            });
        } catch (RuntimeException _) {
            // A stack that can't be encoded has changed, and is replaced by the rollback.
        }
    }

    private void write(List<Behavior> stack, Packer out) {
        out.packArrayHeader(stack.size());
        stack.forEach(each -> type.writeBehavior(each, out));
    }

    // ---- entries

    /** Encodes an entry in the class's version. */
    byte[] encode(StateDelta delta) {
        return EntryWriter.write(this, type.version(), delta, encoder);
    }

    /** Encodes an entry that has only parts. */
    byte[] encodeParts(boolean hasType, @Nullable PartChanges changes) {
        var delta = new StateDelta(new FieldChange[fields.size()], null, hasType, false, changes);
        return EntryWriter.write(this, type.revertsTo(), delta, encoder);
    }

    @Override
    public String name() {
        return type.name();
    }

    @Override
    public Key key(int field) {
        return type.key(field);
    }

    @Override
    public String signature(int field) {
        return type.signature(field);
    }

    @Override
    public String behaviorSignature() {
        return type.behaviorSignature();
    }

    @Override
    public boolean isCustom() {
        return isCustom;
    }
}
