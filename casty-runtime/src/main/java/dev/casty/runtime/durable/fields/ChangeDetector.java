package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.format.ChangeEntry;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateDelta;
import dev.casty.spi.Restored;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects and encodes what a handler has changed, and makes that the new baseline. A field that was added to the class
 * is written with the next change to any part of the state, or at once if its initial value is not the null or zero
 * that a migration would get.
 *
 * @param <A> the actor's class
 */
record ChangeDetector<A>(TrackedState<A> state) {

    /** See {@link StateTracker#changes}. */
    @Nullable
    ChangeEntry changes(A actor, List<Behavior> stack, @Nullable ChangeEntry pending, boolean ignoresReceipts) {
        var changed = detect(actor);
        var newBehaviors = state.encodeIfChanged(stack);
        var partChanges = state.parts == null ? null : state.parts.changes(state.encoder, ignoresReceipts);
        if (!state.isMigrated()
                && !state.hasUnstoredValue
                && changed == null
                && newBehaviors == null
                && (partChanges == null || !partChanges.needsEntry())) {
            return null;
        }
        var nextUnknown = state.unknown.isEmpty() ? state.unknown : unknownAfter(actor, changed, newBehaviors);
        boolean touchesUnknown = !state.unknown.isEmpty() && touchesUnknown(changed, newBehaviors);
        var fieldChanges = changed == null ? new @Nullable FieldChange[state.fields.size()] : changed;
        addUnstored(actor, fieldChanges);
        var own = new StateDelta(
                fieldChanges,
                newBehaviors,
                !state.isTypeStored,
                hasNewSignature(fieldChanges, newBehaviors),
                partChanges);
        var coalesced = pending == null ? null : own.mergedAfter(pending.merged(), state.encoder);
        var all = coalesced == null ? own : coalesced;
        var changes = new ChangeEntry(own, all, state.encode(all), state.queryable(actor));
        boolean changesFields = !state.isTypeStored || state.isDeleted() || hasAny(fieldChanges);
        var rowUpdate = state.row != null && changesFields ? state.row.afterChange(actor) : null;
        if (state.reversion != null && changesFields) {
            state.reversion.update(state.fields, actor, nextUnknown);
        }
        if (state.row != null && rowUpdate != null) {
            state.row.accept(rowUpdate);
        }
        state.unknown = nextUnknown;
        state.isUnknownUnwritten |= touchesUnknown;
        accept(actor, fieldChanges, newBehaviors);
        return changes;
    }

    /** Must run only after all fields are encoded, because two fields may share a collection. */
    private void accept(A actor, @Nullable FieldChange[] fieldChanges, byte @Nullable [] newBehaviors) {
        state.isTypeStored = true;
        state.namesClass = true;
        state.hasUnstoredValue = false;
        if (newBehaviors != null) {
            state.behaviors = newBehaviors;
            state.storedBehaviorSignature = state.type.behaviorSignature();
        }
        for (int field = 0; field < fieldChanges.length; field++) {
            var change = fieldChanges[field];
            if (change != null) {
                state.fields.get(field).accept(actor, change);
                if (state.baselines != null) {
                    state.baselines.accept(actor, field, change);
                }
            }
        }
        if (state.parts != null) {
            state.parts.accept();
        }
    }

    private @Nullable FieldChange @Nullable [] detect(A actor) {
        @Nullable FieldChange @Nullable [] changes = null;
        for (int field = 0; field < state.fields.size(); field++) {
            var tracker = state.fields.unlessStillNull(field, actor);
            var change = tracker == null ? null : tracker.change(actor);
            if (change != null) {
                changes = changes == null ? new FieldChange[state.fields.size()] : changes;
                changes[field] = change;
            }
        }
        state.fields.resetRecorder();
        return changes;
    }

    /** Whether any value that is being written has a different signature in the journal, or none. */
    private boolean hasNewSignature(@Nullable FieldChange[] changes, byte @Nullable [] stack) {
        for (int field = 0; field < changes.length; field++) {
            var change = changes[field];
            if (change != null && !change.isEdits() && state.fields.get(field).hasNewSignature()) {
                return true;
            }
        }
        return stack != null && !state.type.behaviorSignature().equals(state.storedBehaviorSignature);
    }

    /**
     * Adds the fields that the journal doesn't have yet, even if they are unchanged, because the constructor may
     * initialize them differently next time, for example with a timestamp or a random number.
     */
    private void addUnstored(A actor, @Nullable FieldChange[] changes) {
        for (int field = 0; field < changes.length; field++) {
            var tracker = state.fields.ifPresent(field);
            if (changes[field] == null && (state.isMigrated() || (tracker != null && !tracker.isStored()))) {
                changes[field] = state.fields.get(field).encodeFully(actor);
            }
        }
    }

    private static boolean hasAny(@Nullable FieldChange[] changes) {
        for (var each : changes) {
            if (each != null) {
                return true;
            }
        }
        return false;
    }

    private UnknownData unknownAfter(A actor, @Nullable FieldChange @Nullable [] changed, byte @Nullable [] stack) {
        return state.unknown.after(
                name -> {
                    int field = state.type.numberOf(name);
                    if (field < 0) {
                        return stack;
                    }
                    return changed == null || changed[field] == null
                            ? null
                            : state.fields.get(field).encodeFully(actor).value();
                },
                name -> state.type.numberOf(name) < 0
                        || state.fields.get(state.type.numberOf(name)).holdsSequence(),
                state.type);
    }

    private boolean touchesUnknown(@Nullable FieldChange @Nullable [] changed, byte @Nullable [] stack) {
        return state.unknown.fields().keySet().stream().anyMatch(name -> {
            int field = state.type.numberOf(name);
            return field < 0
                    ? stack != null && name.equals(EntryWriter.BEHAVIORS)
                    : changed != null && changed[field] != null;
        });
    }

    /** See {@link StateTracker#rollBack}. */
    boolean rollBack(
            A actor, List<Behavior> stack, IntConsumer beforeRestore, Consumer<List<Restored<?>>> replaceStack) {
        var kept = Objects.requireNonNull(state.baselines, "baselines");
        boolean hasChanged = kept.rollBack(actor, stack, beforeRestore);
        if (isChanged(stack)) {
            var committed = state.readBehaviors(actor, state.behaviors, state.storedBehaviorSignature);
            if (!tryToRestore(stack, committed)) {
                replaceStack.accept(committed);
            }
            kept.rollBack(actor, stack, beforeRestore); // the side effects of their constructors
            hasChanged = true;
        }
        state.fields.resetRecorder();
        return hasChanged;
    }

    /** Gives the behaviors of a stack the values of the committed ones, and returns whether they are now equal. */
    boolean tryToRestore(List<Behavior> stack, List<Restored<?>> committed) {
        if (stack.size() == committed.size() && isChanged(stack)) {
            for (int at = 0; at < stack.size(); at++) {
                state.type.copyBehavior(committed.get(at).behavior(), stack.get(at));
            }
        }
        return !isChanged(stack);
    }

    private boolean isChanged(List<Behavior> stack) {
        try {
            return state.encodeIfChanged(stack) != null;
        } catch (CodecException _) {
            return true;
        }
    }
}
