package dev.casty.runtime.durable;

import dev.casty.journal.Entry;
import dev.casty.journal.QueryableState;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.format.ChangeEntry;
import dev.casty.runtime.durable.layout.AdaptingJournal;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Appends a durable actor's changes to the journal, or a snapshot when one is due. Confined to the actor's thread. */
final class StateWriter {
    private static final byte[] NOTHING = {};

    private final JournalAppender appender;
    private final SnapshotWriter snapshots;
    private boolean stored;

    StateWriter(JournalAppender appender, SnapshotWriter snapshots) {
        this.appender = appender;
        this.snapshots = snapshots;
    }

    /** Initializes the writer with the entries that recovery has read. */
    void resumeAfter(List<Entry> entries) {
        entries.forEach(each -> snapshots.count(each.kind(), each.payload()));
        stored = !entries.isEmpty();
    }

    /**
     * Writes the handler's changes, if there are any.
     *
     * @param effects the handler's effects; simple ones are attached to the entry if no earlier effect is waiting
     * @param avoidsCreation whether deduplication marks and stored replies alone are written as a tombstone
     */
    void write(StateTracker<Object> state, Object instance, DeferredEffects effects, boolean avoidsCreation) {
        var pending = appender.pendingChanges();
        var changes = state.changes(instance, appender.actor().behaviors(), pending, avoidsCreation);
        if (changes == null) {
            if (avoidsCreation) {
                writeAsTombstone(state);
            }
            return;
        }
        appender.actor().audit(state, instance);
        if (state.isDeleted()) {
            beginIncarnation(state, instance, changes);
            return;
        }
        if (state.needsSnapshot() || beginsWithSnapshot()) {
            replace(state, state.snapshot(instance).get(), changes.queryable());
            state.migrationWritten();
            return;
        }
        var simple = effects.takeSimple();
        var absorbed = pending != null && changes.isCoalesced() ? pending.payload() : null;
        if (snapshots.supersedes(changes.payload(), absorbed)) {
            var snapshot = snapshots.tryEncode(() -> state.snapshot(instance).get());
            if (snapshot != null) {
                replace(state, snapshot, changes.queryable(), simple);
                return;
            }
        }
        var attached = takeAttachments(state);
        if (absorbed != null && appender.coalesce(changes, attached, simple)) {
            snapshots.onCoalesced(absorbed, changes.payload());
        } else {
            var entry = changes.isCoalesced() ? state.withoutPending(changes) : changes;
            snapshots.onChange(entry.payload());
            stored = true;
            appender.append(entry, attached, simple);
        }
        if (snapshots.isDue()) {
            snapshots.take(state.snapshot(instance), state.isSelfContained());
        }
        announceWakeTime(state);
    }

    /** Replaces all entries by a snapshot with the changes so far, or by a tombstone if there is no instance. */
    void writeSnapshot(StateTracker<Object> state, @Nullable Object instance) {
        rewrite(state, instance, null, () -> {});
    }

    /** Like {@link #writeSnapshot}, and also removes the old values from the parts and the SQL rows. */
    void erase(StateTracker<Object> state, @Nullable Object instance, Rewrite erasure) {
        if (instance != null) {
            state.eraseUnknown(instance, appender.actor().behaviors());
        }
        // An earlier release of the class may have been queryable.
        rewrite(state, instance, () -> QueryableState.DELETED, () -> {
            erasure.apply();
            if (instance != null && !state.isDeleted()) {
                state.rewriteRow(instance);
            }
        });
    }

    /** {@code otherwise} is written if the state is not queryable. */
    private void rewrite(
            StateTracker<Object> state,
            @Nullable Object instance,
            @Nullable Supplier<QueryableState> otherwise,
            Runnable beforeSnapshot) {
        var changes = instance == null
                ? null
                : state.changes(instance, appender.actor().behaviors(), null);
        if (changes == null && !stored) {
            return;
        }
        state.parts().accept();
        if (changes != null && state.isDeleted()) {
            state.parts().beginIncarnation(appender.actor()::encodeSpec);
        }
        beforeSnapshot.run();
        state.parts().accept();
        if (instance == null || state.isDeleted()) {
            replace(state, state.tombstone(), otherwise);
        } else {
            var queryable = state.queryable(instance);
            replace(state, state.snapshot(instance).get(), queryable == null ? otherwise : queryable);
            state.migrationWritten();
        }
    }

    /** Whether the next entry is the first, and the journal can only store the spec with a snapshot. */
    private boolean beginsWithSnapshot() {
        return !stored && AdaptingJournal.needsSpecs(appender.journal);
    }

    /** Replaces a tombstone by a snapshot, with which replicas also store the new incarnation's spec. */
    private void beginIncarnation(StateTracker<Object> state, Object instance, ChangeEntry first) {
        if (appender.isStaging()) {
            state.parts().limitReplies(appender.maxTombstoneReplyBytes());
        }
        state.parts().beginIncarnation(appender.actor()::encodeSpec);
        replace(state, state.snapshot(instance).get(), first.queryable());
    }

    /** Writes the changes of the parts for an actor that has no state, and must not get one. */
    void writeAsTombstone(StateTracker<Object> state) {
        if (state.isDeleted()) {
            writeParts(state);
        } else {
            state.parts().accept();
            state.parts().beginAsTombstone();
            writeTombstone(state, false);
        }
    }

    /** Writes the changes of the parts, without checking the fields. The first entry also names the class. */
    void writeParts(StateTracker<Object> state) {
        var payload = state.partChanges(!stored);
        if (payload == null) {
            return;
        }
        if (beginsWithSnapshot()) {
            replace(state, payload, null);
            return;
        }
        boolean isSuperseded = state.isDeleted() && snapshots.supersedes(payload, null);
        var tombstone = isSuperseded ? snapshots.tryEncode(state::tombstone) : null;
        if (tombstone != null) {
            replace(state, tombstone, null);
            return;
        }
        stored = true;
        snapshots.onChange(payload);
        appender.append(Entry.Kind.CHANGE, payload, takeAttachments(state));
        if (state.isDeleted() && snapshots.isDue()) {
            snapshots.take(state::tombstone, true);
        }
        announceWakeTime(state);
    }

    /** Adds the changes of some other parts to the state, and leaves those of the running handler pending. */
    void writeAhead(StateTracker<Object> state, StateParts other) {
        var payload = state.encodeChanges(other, !stored);
        var attached = Attachments.NONE.withWakeHeldUntil(state.parts().wakeHeldUntilMillis());
        if (beginsWithSnapshot()) {
            snapshots.count(Entry.Kind.SNAPSHOT, payload);
            appender.replace(payload, null, attached, List.of());
        } else {
            snapshots.onChange(payload);
            appender.append(Entry.Kind.CHANGE, payload, attached);
        }
        stored = true;
    }

    /** Replaces the state by its tombstone. */
    void writeTombstone(StateTracker<Object> state, boolean isQueryable) {
        replace(state, state.tombstone(), isQueryable ? () -> QueryableState.DELETED : null);
    }

    private void replace(StateTracker<Object> state, byte[] snapshot, @Nullable Supplier<QueryableState> queryable) {
        replace(state, snapshot, queryable, List.of());
    }

    private void replace(
            StateTracker<Object> state,
            byte[] snapshot,
            @Nullable Supplier<QueryableState> queryable,
            List<DeferredEffect> simple) {
        snapshots.reset();
        snapshots.count(Entry.Kind.SNAPSHOT, snapshot);
        stored = true;
        appender.replace(snapshot, queryable, takeAttachments(state), simple);
        announceWakeTime(state);
    }

    private static Attachments takeAttachments(StateTracker<Object> state) {
        var parts = state.partsIfAny();
        return state.takeAttachments().withWakeHeldUntil(parts == null ? 0 : parts.wakeHeldUntilMillis());
    }

    private void announceWakeTime(StateTracker<Object> state) {
        var parts = state.partsIfAny();
        if (parts != null) {
            appender.actor().wakeAt(parts.wakeMillis(), appender.journal);
        }
    }

    /** Whether the journal has an entry for the actor, or is about to. */
    boolean isStored() {
        return stored;
    }

    /** Snapshots a small, fragmented state, so that reactivation takes one read and the index stays small. */
    void compact(StateTracker<Object> state, Object instance) {
        if (snapshots.isFragmented() && !state.isDeleted()) {
            snapshots.take(state.snapshot(instance), state.isSelfContained());
        }
    }

    void delete(Attachments attached) {
        if (stored) {
            appender.append(Entry.Kind.DELETION, NOTHING, attached);
            stored = false;
        }
    }
}
