package dev.casty.runtime.durable.parts;

import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.storage.request.RequestRow;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the {@linkplain StatePart parts} of a durable actor's state that are not its fields: reminders, outbox,
 * deduplication marks and so on. Most actors have none, so each is created on first use. Confined to the actor's
 * thread.
 */
public final class StateParts {
    private static final int ACTIVATION_RECORD = EntryWriter.partIndex(EntryWriter.ACTIVATION_RECORD);
    private static final int REMINDERS = EntryWriter.partIndex(EntryWriter.REMINDERS);
    private static final int OUTBOX = EntryWriter.partIndex(EntryWriter.OUTBOX);
    private static final int MARKS = EntryWriter.partIndex(EntryWriter.MARKS);
    private static final int STASH = EntryWriter.partIndex(EntryWriter.STASH);
    private static final int TOMBSTONE = EntryWriter.partIndex(EntryWriter.TOMBSTONE);
    private static final int REQUESTS = EntryWriter.partIndex(EntryWriter.REQUESTS);
    private static final int CALLS = EntryWriter.partIndex(EntryWriter.CALLS);
    private static final int EVENTS = EntryWriter.partIndex(EntryWriter.EVENTS);

    /** Keeps a tombstone that has unstashed messages from expiring. No path looks like this. */
    private static final String STASH_PIN = "stash";

    private final @Nullable StatePart[] all = new StatePart[EntryWriter.PART_KEYS.size()];

    private @Nullable UnwrittenRows rows;

    public StateParts() {}

    /** Reads only the parts from an actor's entries, to reactivate it or to merge two of its versions. */
    public static StateParts read(List<Entry> entries) {
        var parts = new StateParts();
        for (var entry : entries) {
            var in = new Unpacker(Unpooled.wrappedBuffer(entry.payload()));
            while (in.hasRemaining()) {
                for (int left = in.unpackMapHeader(); left > 0; left--) {
                    if (!parts.load(in.unpackKey(), in)) {
                        in.skip();
                    }
                }
            }
        }
        return parts;
    }

    private StatePart part(int index, Supplier<StatePart> factory) {
        var part = all[index];
        if (part == null) {
            part = factory.get();
            all[index] = part;
        }
        return part;
    }

    public ActivationRecord activationRecord() {
        return (ActivationRecord) part(ACTIVATION_RECORD, ActivationRecord::new);
    }

    public Reminders reminders() {
        return (Reminders) part(REMINDERS, Reminders::new);
    }

    public Outbox outbox() {
        return (Outbox) part(OUTBOX, Outbox::new);
    }

    public DeduplicationTable marks() {
        return (DeduplicationTable) part(MARKS, DeduplicationTable::new);
    }

    public DurableStash stash() {
        return (DurableStash) part(STASH, DurableStash::new);
    }

    public RequestTable requests() {
        return (RequestTable) part(REQUESTS, RequestTable::new);
    }

    public UnwrittenRows requestRows() {
        if (rows == null) {
            rows = new UnwrittenRows();
        }
        return rows;
    }

    /** Returns the rows of the requests that the entry which is about to be appended must commit. */
    public List<RequestRow> takeRequestRows() {
        return rows == null ? List.of() : rows.take();
    }

    public CallTable calls() {
        return (CallTable) part(CALLS, CallTable::new);
    }

    public boolean hasRequests() {
        return all[REQUESTS] != null;
    }

    public boolean hasCalls() {
        return all[CALLS] != null;
    }

    /** Whether the result of a call has yet to be handled. */
    public boolean hasOpenCalls() {
        return hasCalls() && !calls().isEmpty();
    }

    /** Whether the caller of a deferred reply has yet to fetch it. Other threads get an estimate. */
    public boolean hasUnannouncedReplies() {
        return all[REQUESTS] instanceof RequestTable requests
                && requests.calls().hasUnannounced();
    }

    public EventLog events() {
        return (EventLog) part(EVENTS, EventLog::new);
    }

    public boolean hasEvents() {
        return all[EVENTS] != null;
    }

    private Tombstone tombstone() {
        return (Tombstone) part(TOMBSTONE, Tombstone::new);
    }

    public boolean hasReminders() {
        return all[REMINDERS] != null;
    }

    public boolean hasOutbox() {
        return all[OUTBOX] != null;
    }

    public boolean hasMarks() {
        return all[MARKS] != null;
    }

    public boolean hasStash() {
        return all[STASH] != null;
    }

    /** Other threads get an estimate. */
    public boolean hasStashedMessages() {
        return all[STASH] instanceof DurableStash stash && !stash.isEmpty();
    }

    /** Removes a stashed message, as part of the running handler's change. */
    public void removeStashed(DurableStash.Item item) {
        stash().remove(item);
        if (!item.isReply()) {
            new AskNotes(this, item.id()).clear();
        }
        if (!hasStashedMessages() && hasMarks()) {
            marks().pin(STASH_PIN, false);
        }
    }

    /** Whether the state has any part other than an activation record or a tombstone. */
    public boolean hasEffects() {
        return hasReminders() || hasOutbox() || hasMarks() || hasStash() || hasRequests() || hasCalls() || hasEvents();
    }

    /** Whether a reminder is set or a delivery is pending. */
    public boolean hasPendingWork() {
        return hasPendingReminder()
                || hasOpenCalls()
                || hasUnannouncedReplies()
                || (hasOutbox() && outbox().pending() > 0);
    }

    /** Whether a delivery, a call or a stashed message is unfinished. Other threads get an estimate. */
    public boolean hasMessages() {
        return (all[OUTBOX] instanceof Outbox outbox && outbox.pending() > 0)
                || (all[CALLS] instanceof CallTable calls && !calls.isEmpty())
                || hasUnannouncedReplies()
                || hasStashedMessages();
    }

    /**
     * Returns the retries that the actor stored when it was evicted. A stored retry may have outlived its
     * attempt, so one for a reminder counts only if that was due by then.
     */
    public List<StoredRetry> retries() {
        return !hasOutbox() || outbox().retries().isEmpty()
                ? List.of()
                : outbox().retries().stream().filter(each -> !isOutdated(each)).toList();
    }

    private boolean isOutdated(StoredRetry retry) {
        var reminder = hasReminders() ? reminders().withFailureKey(retry.key()) : null;
        return reminder != null && reminder.dueMillis() > retry.storedMillis();
    }

    public boolean hasPendingReminder() {
        return hasReminders() && reminders().wakeMillis() != WakeTime.NEVER;
    }

    /** Adds the effects of another version of the state, whose fields the actor has merged. */
    public void merge(StateParts base, StateParts theirs) {
        reminders().merge(base.reminders(), theirs.reminders());
        outbox().merge(base.outbox(), theirs.outbox());
        marks().merge(base.marks(), theirs.marks());
        stash().merge(base.stash(), theirs.stash());
        if (theirs.hasRequests()) {
            requests().merge(theirs.requests());
        }
        if (theirs.hasCalls() || base.hasCalls()) {
            calls().merge(base.calls(), theirs.calls());
        }
        if (theirs.hasEvents()) {
            events().merge(theirs.events());
        }
    }

    // ---- deletion

    /** Whether this is a tombstone: the state was deleted, and no later incarnation has written anything. */
    public boolean isDeleted() {
        return all[TOMBSTONE] instanceof Tombstone tombstone && tombstone.isDeleted();
    }

    /** Whether a sequence belongs to a deleted incarnation. */
    public boolean isOrphan(DeliverySequence sequence) {
        return all[TOMBSTONE] instanceof Tombstone tombstone && tombstone.isOrphan(sequence);
    }

    /** Returns the note with the initial values that an actor without a state has revealed, or null. */
    public RequestTable.@Nullable Request initialValues() {
        return hasRequests() ? requests().get(RequestTable.INITIAL_VALUES) : null;
    }

    /** The next incarnation must get new ones. A snapshot must follow. */
    public void forgetInitialValues() {
        if (initialValues() != null) {
            requests().note(RequestTable.INITIAL_VALUES, null);
        }
    }

    /**
     * Makes a tombstone for an actor that has never had a state. Its activation continues, and may refer to empty parts
     * that a failed handler has created, so those must not be replaced.
     */
    public void beginAsTombstone() {
        var reminders = hasPendingReminder() ? null : all[REMINDERS];
        var stash = hasStash() && stash().items().isEmpty() ? all[STASH] : null;
        all[STASH] = null;
        delete(false, null);
        all[REMINDERS] = reminders;
        all[STASH] = stash;
    }

    /**
     * Drops the parts that end with an incarnation, and turns the rest into a tombstone. Messages that the caller has left in
     * the stash go to the next incarnation.
     */
    public void delete(boolean permanently, byte @Nullable [] storedSpec) {
        all[ACTIVATION_RECORD] = null;
        all[REMINDERS] = null;
        if (hasMarks() || hasStashedMessages()) {
            marks().pin(STASH_PIN, hasStashedMessages());
        }
        activationRecord().set(storedSpec);
        outbox().wakeAt(0);
        if (hasCalls()) {
            calls().orphanAll();
        }
        tombstone().delete(permanently, outbox().sequences());
    }

    /** Discards the oldest replies to {@code once} requests beyond a size. A snapshot must follow. */
    public void limitReplies(long maxBytes) {
        if (hasRequests()) {
            requests().limitReplies(maxBytes);
            requests().accept();
        }
    }

    /**
     * Turns a tombstone into a state again. A snapshot must follow.
     *
     * @param spec is stored if the state inherits work, because only a tombstone can be reactivated without one
     */
    public void beginIncarnation(Supplier<byte @Nullable []> spec) {
        boolean inheritsWork = (hasOutbox() && !outbox().sequences().isEmpty()) || hasUnannouncedReplies();
        if (inheritsWork && activationRecord().bytes() == null) {
            activationRecord().set(spec.get());
            activationRecord().accept();
        }
        tombstone().beginIncarnation();
        forgetInitialValues();
        if (hasEvents()) {
            events().beginIncarnation();
        }
    }

    /** Whether this is a tombstone with nothing left to keep. */
    public boolean isExpiredTombstone() {
        return tombstoneExpiryMillis() == 0;
    }

    private long tombstoneExpiryMillis() {
        if (hasEvents() && events().wakeMillis() != WakeTime.NEVER) {
            return WakeTime.NEVER; // the last events expire first
        }
        return isDeleted() && !tombstone().isPermanent() && outbox().sequences().isEmpty() && !hasOpenCalls()
                ? Math.max(marks().emptyAtMillis(), hasRequests() ? requests().emptyAtMillis() : 0)
                : WakeTime.NEVER;
    }

    // ---- journal entries

    /** Makes the confirmations, closings and expired marks that wait for the next entry trigger one. */
    public void writeBookkeepingSoon() {
        if (hasOutbox()) {
            outbox().writeSoon();
        }
        if (hasMarks()) {
            marks().writeSoon();
        }
    }

    /**
     * Returns whether the effect with this id may be attempted again. Only the closing of its sequence rules that out for a
     * delivery from another actor.
     */
    boolean mayAttempt(String effectId) {
        int at = effectId.lastIndexOf('@');
        if (at >= 0) {
            var reminder = hasReminders() ? reminders().withFailureKey(effectId.substring(0, at)) : null;
            return reminder != null && effectId.endsWith("@" + reminder.dueMillis());
        }
        var id = effectId.substring(0, Math.max(0, effectId.indexOf(' ')));
        return id.isEmpty()
                || (hasCalls() && calls().get(id) != null)
                || (hasStash() && stash().get(id) != null)
                || (hasOutbox() && (outbox().findPending(id) != null || outbox().findDeadLetter(id) != null));
    }

    /**
     * Removes the replies of a sequence that its sender has closed, and closes or removes its mark.
     *
     * @return whether that has removed the notes of a delivery, which needs an entry
     */
    public boolean closeSequence(long sequence, boolean mayHaveCopies, long nowMillis) {
        marks().close(sequence, mayHaveCopies, nowMillis);
        if (hasRequests()) {
            requests().releaseUpTo(sequence, Long.MAX_VALUE);
        }
        return AskNotes.sequenceClosed(this, sequence);
    }

    /** Returns the time at which the actor has to be reactivated. */
    public long wakeMillis() {
        return hasActiveCalls() ? 0 : wakeMillisWithoutActiveCalls();
    }

    private long wakeMillisWithoutActiveCalls() {
        long earliest = hasRequests() && new PendingErasure(this).isDue() ? 0 : tombstoneExpiryMillis();
        for (var part : all) {
            earliest = part == null ? earliest : Math.min(earliest, part.wakeMillis());
        }
        return earliest;
    }

    private boolean hasActiveCalls() {
        return hasCalls() && calls().hasActiveCalls();
    }

    /** See {@link dev.casty.runtime.storage.readmodel.Attachments#wakeHeldUntilMillis}. */
    public long wakeHeldUntilMillis() {
        long lease = hasOutbox() ? outbox().leaseMillis() : 0;
        if (lease == 0 || wakeMillisWithoutActiveCalls() < lease) {
            return 0;
        }
        return hasActiveCalls() ? lease - Outbox.LEASE_MILLIS / 2 : lease;
    }

    /** Returns a snapshot that contains these parts, with the wake time and the format marker that they need. */
    public byte[] withPrefix(byte[] snapshot) {
        return FormatGuard.withPrefix(snapshot, wakeMillis(), all);
    }

    /** Reads the value of a key. Returns false, having read nothing, if the key is not that of a part. */
    public boolean load(String key, Unpacker in) {
        StatePart part = switch (key) {
            case EntryWriter.ACTIVATION_RECORD -> activationRecord();
            case EntryWriter.REMINDERS -> reminders();
            case EntryWriter.OUTBOX -> outbox();
            case EntryWriter.MARKS -> marks();
            case EntryWriter.STASH -> stash();
            case EntryWriter.TOMBSTONE -> tombstone();
            case EntryWriter.REQUESTS -> requests();
            case EntryWriter.CALLS -> calls();
            case EntryWriter.EVENTS -> events();
            default -> null;
        };
        if (part == null) {
            return false;
        }
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            part.load(in);
        }
        return true;
    }

    /** Returns the changes for the next entry, or null if there are none. */
    public @Nullable PartChanges changes(StateEncoder encoder) {
        return changes(encoder, false);
    }

    /** With {@code ignoresReceipts}, deduplication marks, stored replies and dead letters don't need an entry of their own. */
    public @Nullable PartChanges changes(StateEncoder encoder, boolean ignoresReceipts) {
        var values = new byte[all.length] @Nullable [];
        boolean needsEntry = false;
        for (int index = 0; index < all.length; index++) {
            var part = all[index];
            if (part != null) {
                values[index] = part.change(encoder);
                boolean isIgnored = ignoresReceipts
                        && (index == MARKS || index == REQUESTS || (index == OUTBOX && outbox().pending() == 0));
                needsEntry |= values[index] != null && !part.canWait() && !isIgnored;
            }
        }
        return unlessEmpty(values, needsEntry);
    }

    /** Returns the parts for a snapshot, or null. The activation record is omitted if nothing needs it. */
    public @Nullable PartChanges snapshot(StateEncoder encoder) {
        if (all[TOMBSTONE] != null) {
            tombstone().retainOrphans(outbox().sequences());
        }
        var values = new byte[all.length] @Nullable [];
        boolean isEmpty = !activationRecord().isPinned();
        for (int index = 0; index < all.length; index++) {
            var part = all[index];
            values[index] = part == null ? null : part.snapshot(encoder);
            isEmpty &= index == ACTIVATION_RECORD || values[index] == null;
        }
        if (isEmpty) {
            activationRecord().clear();
            return null;
        }
        return unlessEmpty(values, true);
    }

    private @Nullable PartChanges unlessEmpty(byte[] @Nullable [] values, boolean needsEntry) {
        var changes = new PartChanges(values, wakeMillis(), needsEntry);
        return changes.count() > 0 || changes.wakeMillis() != WakeTime.NEVER ? changes : null;
    }

    public void accept() {
        for (var part : all) {
            if (part != null) {
                part.accept();
            }
        }
        if (rows != null) {
            rows.accept();
        }
    }

    /** Names the kinds of effect that the running handler has caused, and that {@link #rollBack} would discard. */
    public void nameEffects(Consumer<String> names) {
        if (hasOutbox() && outbox().hasAdded()) {
            names.accept("a delivery or call");
        }
        if (hasReminders() && reminders().hasEdits()) {
            names.accept("a reminder");
        }
        if (all[EVENTS] != null && events().hasEdits()) {
            names.accept("an event");
        }
    }

    /** Rolls back what the running handler has changed in the parts. */
    public void rollBack() {
        for (var part : all) {
            if (part != null) {
                part.rollBack();
            }
        }
        if (rows != null) {
            rows.rollBack();
        }
    }
}
