package dev.casty.runtime.durable;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.QueryableState;
import dev.casty.runtime.host.Effect;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Appends a durable actor's changes to the journal, and a snapshot when one is due. Confined to the actor's thread. */
final class StateWriter {
    private static final byte[] NOTHING = {};

    private final PersistentActor actor;
    private final String key;
    private final OpenJournal journal;
    private final JournalAppender appends;
    private final Snapshots snapshots;
    private boolean stored;

    StateWriter(PersistentActor actor, String key, OpenJournal journal, JournalAppender appends, Snapshots snapshots) {
        this.actor = actor;
        this.key = key;
        this.journal = journal;
        this.appends = appends;
        this.snapshots = snapshots;
    }

    /** Initializes the writer with the entries that recovery has read. */
    void goOnAfter(List<Entry> entries) {
        entries.forEach(each -> snapshots.count(each.kind(), each.payload()));
        stored = !entries.isEmpty();
    }

    /**
     * Writes the handler's changes, if there are any.
     *
     * @param effects the handler's effects; simple ones are attached to the entry if no earlier effect is waiting
     */
    void write(StateMemory<Object> state, Object instance, HeldEffects effects) {
        var waiting = appends.waiting();
        var changes = state.changes(instance, actor.behaviors(), waiting);
        if (changes == null) {
            return;
        }
        if (state.isDeleted()) {
            beginIncarnation(state, instance, changes);
            return;
        }
        if (state.isMigrated()) {
            replace(state, state.snapshot(instance).get(), changes.queryable());
            state.migrationWritten();
            return;
        }
        var simple = effects.takeSimple();
        if (waiting != null && changes.isJoint() && appends.join(changes, simple)) {
            snapshots.grown(waiting.payload(), changes.payload());
        } else {
            append(changes.isJoint() ? state.alone(changes) : changes, simple);
        }
        if (snapshots.isDue()) {
            snapshots.take(state.snapshot(instance), state.isWhole());
        }
        announceWakeTime(state);
    }

    /** Replaces a tombstone by a snapshot, with which replicas also store the new incarnation's spec. */
    private void beginIncarnation(StateMemory<Object> state, Object instance, ChangeEntry first) {
        state.parts().beginIncarnation();
        replace(state, state.snapshot(instance).get(), first.queryable());
    }

    /** Writes the changes of the parts, without checking the fields. */
    void writeParts(StateMemory<Object> state) {
        var payload = stored ? state.partChanges() : null;
        if (payload == null) {
            return;
        }
        snapshots.changed(payload);
        appends.append(key, Entry.Kind.CHANGE, payload, List.of());
        if (state.isDeleted() && snapshots.isDue()) {
            snapshots.take(state::tombstone, true);
        }
        announceWakeTime(state);
    }

    /** Replaces the state by its tombstone. */
    void writeTombstone(StateMemory<Object> state, boolean isQueryable) {
        replace(state, state.tombstone(), isQueryable ? () -> QueryableState.DELETED : null);
    }

    private void replace(StateMemory<Object> state, byte[] snapshot, @Nullable Supplier<QueryableState> queryable) {
        snapshots.forget();
        snapshots.count(Entry.Kind.SNAPSHOT, snapshot);
        stored = true;
        appends.replace(key, snapshot, queryable);
        announceWakeTime(state);
    }

    private void announceWakeTime(StateMemory<Object> state) {
        var parts = state.partsIfAny();
        if (parts != null) {
            actor.wakeAt(parts.wakeMillis(), journal);
        }
    }

    /** Whether the journal has an entry for the actor, or is about to. */
    boolean isStored() {
        return stored;
    }

    private void append(ChangeEntry changes, List<Effect> simple) {
        snapshots.changed(changes.payload());
        stored = true;
        appends.append(key, changes, simple);
    }

    /** Snapshots a small, fragmented state, so that reactivation takes one read and the index stays small. */
    void condense(StateMemory<Object> state, Object instance) {
        if (snapshots.isScattered() && !state.isDeleted()) {
            snapshots.take(state.snapshot(instance), state.isWhole());
        }
    }

    void delete() {
        if (stored) {
            appends.append(key, Entry.Kind.DELETION, NOTHING, List.of());
            stored = false;
        }
    }
}
