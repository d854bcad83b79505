package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.durable.format.StateEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the deliveries that a durable actor has committed to, grouped into {@linkplain DeliverySequence sequences} (a
 * transactional outbox).
 *
 * <p>Additions belong to the running handler: they are written with its state change, or rolled back with it. Outcomes
 * are facts that no rollback undoes. They wait for the next journal entry unless {@link #writeSoon} is called. Confined
 * to the actor's thread.
 */
public final class Outbox implements StatePart {
    /** The time after which a running sender with unfinished work is reported as due, unless it has renewed that. */
    public static final long LEASE_MILLIS = 10_000;

    private final Map<Long, DeliverySequence> sequences = new LinkedHashMap<>();
    private int pending;
    private long pendingBytes;
    /** The number of sequences that have pending deliveries or have yet to be closed. */
    private int unfinished;
    /** Zero (immediately) until the sender has resumed, because the start hook may write an entry before that. */
    private long wakeMillis;

    private boolean isLeased;

    private final List<Consumer<Packer>> outcomes = new ArrayList<>();
    private final List<DeliverySequence> progressed = new ArrayList<>();
    private final List<Edit> edits = new ArrayList<>();
    private boolean hasAdded;
    private boolean isUrgent;
    private Consumer<DeliverySequence> watcher = _ -> {};
    private List<StoredRetry> retries = List.of();

    /** One element of the running handler's change, and its inverse. */
    private record Edit(Consumer<Packer> element, Runnable undo) {}

    Outbox() {}

    /** Returns the open sequences, oldest first. */
    public Collection<DeliverySequence> sequences() {
        return sequences.values();
    }

    /** Returns the number of unconfirmed deliveries. */
    public int pending() {
        return pending;
    }

    /** Returns the size of the unconfirmed deliveries' messages. */
    public long pendingBytes() {
        return pendingBytes;
    }

    /** Whether a delivery is pending or a sequence has yet to be closed. */
    public boolean hasUnfinishedWork() {
        return unfinished > 0;
    }

    /** Whether exactly one sequence has a pending delivery or has yet to be closed. */
    public boolean hasOneUnfinishedSequence() {
        return unfinished == 1;
    }

    /** Whether the journal may have a wake time that is due to this outbox. */
    public boolean mayBeDue() {
        return wakeMillis() != WakeTime.NEVER || hasUnwritten();
    }

    /** Sets the one listener that is notified whenever the contents of a sequence have changed. */
    public void watch(Consumer<DeliverySequence> listener) {
        watcher = listener;
    }

    // ---- part of the handler's change

    public DeliverySequence open(long id, byte[] receiver, byte @Nullable [] storedSpec) {
        var sequence = new DeliverySequence(id, receiver, storedSpec);
        sequences.put(id, sequence);
        edits.add(new Edit(out -> OutboxFormat.writeOpened(sequence, out), () -> remove(id)));
        return sequence;
    }

    public OutboxEntry add(DeliverySequence sequence, StoredMessage message) {
        return add(new OutboxEntry(sequence, sequence.lastNumber + 1, sequence.lastNumber + 1, message));
    }

    private OutboxEntry add(OutboxEntry entry) {
        var sequence = entry.sequence();
        long lastNumber = sequence.lastNumber;
        entry.shareHeader(sequence.pending.isEmpty() ? sequence.lastConfirmed : sequence.pending.getLast());
        sequence.addLast(entry);
        sequence.lastNumber = entry.number();
        updateCounts(sequence);
        hasAdded = true;
        edits.add(new Edit(entry::write, () -> {
            entry.rollBack();
            sequence.remove(entry);
            sequence.lastNumber = lastNumber;
            updateCounts(sequence);
        }));
        return entry;
    }

    /** Adds a message that is a dead letter from the start, and returns its delivery id. */
    public String addDeadLetter(DeliverySequence sequence, StoredMessage message, String reason) {
        var entry = add(sequence, message);
        deadLetterWithChange(entry, reason);
        return entry.id();
    }

    private void deadLetterWithChange(OutboxEntry entry, String reason) {
        var sequence = entry.sequence();
        changeSequence(
                sequence,
                () -> sequence.deadLetter(entry.number(), reason),
                out -> OutboxFormat.writeDeadLetter(entry, reason, out));
    }

    /** Confirms the first pending delivery of its sequence, atomically with the handler of its reply. */
    public void confirmWithChange(OutboxEntry entry) {
        var sequence = entry.sequence();
        sequence.confirmUpTo(entry.number());
        updateCounts(sequence);
        edits.add(new Edit(out -> OutboxFormat.writeConfirmed(sequence, entry.number(), out), () -> {
            sequence.addFirst(entry);
            updateCounts(sequence);
        }));
    }

    /**
     * Adds the deliveries and dead letters that only another version of the state has. At most one of the two versions
     * has extended any given sequence, because only one activation could.
     */
    void merge(Outbox base, Outbox theirs) {
        base.sequences().forEach(each -> adoptRepairs(each, theirs));
        for (var other : theirs.sequences()) {
            var ours = sequences.get(other.id());
            var known = ours != null ? ours : base.sequences.get(other.id());
            long knownUpTo = known == null ? 0 : known.lastNumber;
            if (ours == null && other.lastNumber > knownUpTo) {
                ours = open(other.id(), other.receiver(), other.storedSpec());
            }
            if (ours != null) {
                adopt(ours, other, knownUpTo);
            }
        }
    }

    /** Removes the dead letters that an operator has resent or dropped in the other version alone. */
    private void adoptRepairs(DeliverySequence base, Outbox theirs) {
        var ours = sequences.get(base.id());
        if (ours == null || ours.lastNumber != base.lastNumber) {
            return;
        }
        for (var dead : base.deadLetters) {
            var entry = dead.entry();
            var kept = theirs.findDeadLetter(entry.id());
            if (kept == null || kept.number() != entry.number()) {
                changeSequence(
                        ours, () -> ours.dropDeadLetter(entry.number()), out -> OutboxFormat.writeDrop(entry, out));
            }
        }
    }

    private void adopt(DeliverySequence ours, DeliverySequence theirs, long after) {
        // The last confirmed delivery is copied too, because the request to close the sequence needs a message.
        var carrier = theirs.isDone() ? Stream.ofNullable(theirs.lastConfirmed) : Stream.<OutboxEntry>empty();
        Stream.of(theirs.deadLetters.stream().map(DeliverySequence.DeadLetter::entry), carrier, theirs.pending.stream())
                .flatMap(each -> each)
                .filter(each -> each.number() > after)
                .sorted(Comparator.comparingLong(OutboxEntry::number))
                .forEach(each -> add(new OutboxEntry(ours, each.number(), each.firstNumber(), each.message())));
        for (var dead : theirs.deadLetters) {
            ours.findPending(dead.entry().number()).ifPresent(each -> deadLetterWithChange(each, dead.note()));
        }
        if (theirs.pending.isEmpty() && theirs.lastNumber > after) {
            changeSequence(
                    ours,
                    () -> ours.confirmUpTo(theirs.lastNumber),
                    out -> OutboxFormat.writeConfirmed(ours, theirs.lastNumber, out));
        }
    }

    /** Applies a rare kind of change, whose inverse is a copy of the sequence's contents. */
    private void changeSequence(DeliverySequence sequence, Runnable change, Consumer<Packer> element) {
        var restore = sequence.checkpoint();
        change.run();
        updateCounts(sequence);
        edits.add(new Edit(element, () -> {
            restore.run();
            updateCounts(sequence);
        }));
    }

    // ---- outcomes

    /** Confirms the first pending delivery of its sequence. */
    public void confirm(OutboxEntry entry) {
        entry.sequence().confirmUpTo(entry.number());
        updateCounts(entry.sequence());
        recordProgress(entry.sequence(), entry.number());
    }

    private void recordProgress(DeliverySequence sequence, long upTo) {
        sequence.unwrittenProgress = upTo;
        if (!sequence.hasUnwrittenProgress) {
            sequence.hasUnwrittenProgress = true;
            progressed.add(sequence);
        }
    }

    public void deadLetter(OutboxEntry entry, String reason) {
        entry.sequence().deadLetter(entry.number(), reason);
        updateCounts(entry.sequence());
        outcomes.add(out -> OutboxFormat.writeDeadLetter(entry, reason, out));
    }

    /** Stores a delivery's place in the queue of a limit. */
    public void park(OutboxEntry entry, QueueTicket ticket) {
        entry.ticket = ticket;
        outcomes.add(out -> OutboxFormat.writeParked(entry, ticket, out));
    }

    /** See {@link StateParts#retries}. They include those of reminders. */
    List<StoredRetry> retries() {
        return retries;
    }

    /** Replaces the {@linkplain StateParts#retries retries}. */
    public void storeRetries(List<StoredRetry> current) {
        if (!current.isEmpty() || !retries.isEmpty()) {
            retries = current;
            outcomes.add(out -> OutboxFormat.writeRetries(current, out));
        }
    }

    /** Removes a sequence whose receiver knows that no more deliveries will follow. */
    public void close(DeliverySequence sequence) {
        remove(sequence.id());
        outcomes.add(out -> OutboxFormat.writeClosed(sequence, out));
    }

    /** Sets the time at which an actor with unfinished work is reactivated. It is stored with the next entry. */
    public void wakeAt(long millis) {
        wakeMillis = millis;
        isLeased = false;
    }

    /** Sets a wake time that is only needed if the running sender ends before it has finished its work. */
    public void renewLease(long nowMillis) {
        wakeMillis = nowMillis + LEASE_MILLIS;
        isLeased = true;
    }

    /** Returns the wake time if it is a lease, and otherwise 0. */
    long leaseMillis() {
        return isLeased && unfinished > 0 ? wakeMillis : 0;
    }

    /**
     * Requests immediate reactivation, regardless of the wall clock, if the actor ends with this sequence unfinished.
     * Returns whether that needs a journal entry.
     */
    public boolean wakeImmediately(DeliverySequence sequence) {
        if (wakeMillis == 0) {
            return false;
        }
        wakeAt(0);
        restateProgress(sequence);
        return true;
    }

    /** Ensures that there is something to write, so that the next entry stores the wake time. */
    private void restateProgress(DeliverySequence sequence) {
        recordProgress(sequence, sequence.settledUpTo());
    }

    /** Whether there are outcomes that the journal does not have yet. */
    public boolean hasUnwritten() {
        return !outcomes.isEmpty() || !progressed.isEmpty();
    }

    /** Makes the unwritten outcomes trigger a journal entry of their own. */
    public void writeSoon() {
        isUrgent = hasUnwritten();
    }

    private void remove(long id) {
        var sequence = sequences.remove(id);
        if (sequence != null) {
            sequence.clear();
            sequence.lastConfirmed = null;
            sequence.isOpen = false;
            updateCounts(sequence);
        }
    }

    /** Keeps the counters current: every entry needs them, and an actor may have 100,000 sequences. */
    private void updateCounts(DeliverySequence sequence) {
        int size = sequence.pending.size();
        boolean isUnfinished = size > 0 || (sequence.isDone() && sequence.lastConfirmed != null);
        pending += size - sequence.countedPending;
        unfinished += (isUnfinished ? 1 : 0) - (sequence.isCountedUnfinished ? 1 : 0);
        pendingBytes += sequence.pendingBytes - sequence.countedBytes;
        sequence.countedPending = size;
        sequence.countedBytes = sequence.pendingBytes;
        sequence.isCountedUnfinished = isUnfinished;
        watcher.accept(sequence);
    }

    // ---- an operator's repairs, which are outcomes too

    public boolean hasDeadLetters() {
        return sequences.values().stream().anyMatch(each -> !each.deadLetters.isEmpty());
    }

    public @Nullable OutboxEntry findPending(String id) {
        return find(id, sequence -> sequence.pending.stream());
    }

    public @Nullable OutboxEntry findDeadLetter(String id) {
        return find(id, sequence -> sequence.deadLetters.stream().map(DeliverySequence.DeadLetter::entry));
    }

    private @Nullable OutboxEntry find(String id, Function<DeliverySequence, Stream<OutboxEntry>> among) {
        int dash = id.indexOf('-');
        long number = Long.parseLong(id.substring(dash + 1));
        return Stream.ofNullable(sequences.get(Long.parseUnsignedLong(id, 0, dash, 16)))
                .flatMap(among)
                .filter(each -> each.firstNumber() == number)
                .findFirst()
                .orElse(null);
    }

    /** Moves a dead letter to the end of its sequence, and returns its new entry. */
    public OutboxEntry resend(OutboxEntry deadLetter) {
        var sequence = deadLetter.sequence();
        sequence.resend(deadLetter.firstNumber(), deadLetter.message());
        updateCounts(sequence);
        outcomes.add(out -> OutboxFormat.writeResend(deadLetter, out));
        return sequence.pending.getLast();
    }

    public void drop(OutboxEntry deadLetter) {
        deadLetter.sequence().dropDeadLetter(deadLetter.number());
        updateCounts(deadLetter.sequence());
        outcomes.add(out -> OutboxFormat.writeDrop(deadLetter, out));
    }

    // ---- as a part of the state

    @Override
    public void load(Unpacker in) {
        int kind = in.unpackArrayHeader();
        long id = in.unpackLong();
        var sequence = sequences.get(id);
        if (kind == OutboxFormat.CLOSED) {
            remove(id);
        } else if (kind == OutboxFormat.PARKED) {
            OutboxFormat.readParked(in, sequences);
        } else if (OutboxFormat.isRetries(kind, id)) {
            retries = OutboxFormat.readRetries(in);
        } else if (kind == OutboxFormat.OPENED) {
            var receiver = in.unpackBinary();
            var storedSpec = in.unpackBinary();
            sequences.put(id, new DeliverySequence(id, receiver, storedSpec.length == 0 ? null : storedSpec));
        } else if (sequence != null) {
            load(sequence, kind, in.unpackLong(), in);
            updateCounts(sequence);
        } else {
            for (int left = kind - 1; left > 0; left--) {
                in.skip();
            }
        }
    }

    /** An operator's resend or drop wakes the actor immediately, so the next entry must restate the wake time. */
    private void load(DeliverySequence sequence, int kind, long number, Unpacker in) {
        if (kind == OutboxFormat.CONFIRMED) {
            sequence.confirmUpTo(number);
        } else if (kind == OutboxFormat.DEAD_LETTER) {
            var reason = in.unpackString();
            if (in.unpackBoolean()) {
                sequence.deadLetter(number, reason);
            } else {
                sequence.dropDeadLetter(number);
                restateProgress(sequence);
            }
        } else {
            var message = StoredMessage.readWithTerms(in);
            long firstNumber = kind == OutboxFormat.RESENT ? in.unpackLong() : number;
            if (number == OutboxFormat.NEXT_NUMBER) {
                sequence.resend(firstNumber, message);
                restateProgress(sequence);
            } else {
                sequence.addLast(new OutboxEntry(sequence, number, firstNumber, message));
                sequence.lastNumber = number;
            }
        }
    }

    /** Dead letters come before progress, which would otherwise confirm them. */
    @Override
    public byte @Nullable [] change(StateEncoder encoder) {
        int count = outcomes.size() + progressed.size() + edits.size();
        return count == 0
                ? null
                : encoder.encode(out -> {
                    out.packArrayHeader(count);
                    outcomes.forEach(each -> each.accept(out));
                    progressed.forEach(each -> OutboxFormat.writeConfirmed(each, each.unwrittenProgress, out));
                    edits.forEach(each -> each.element().accept(out));
                });
    }

    @Override
    public boolean canWait() {
        return edits.isEmpty() && !isUrgent;
    }

    /** Whether the running handler has added a delivery. */
    boolean hasAdded() {
        return hasAdded;
    }

    @Override
    public void accept() {
        progressed.forEach(each -> each.hasUnwrittenProgress = false);
        progressed.clear();
        outcomes.clear();
        edits.clear();
        hasAdded = false;
        isUrgent = false;
    }

    @Override
    public void rollBack() {
        edits.reversed().forEach(each -> each.undo().run());
        edits.clear();
        hasAdded = false;
    }

    @Override
    public byte @Nullable [] snapshot(StateEncoder encoder) {
        var elements = new ArrayList<Consumer<Packer>>();
        sequences.values().forEach(each -> OutboxFormat.addElements(each, elements));
        if (!retries.isEmpty()) {
            elements.add(out -> OutboxFormat.writeRetries(retries, out));
        }
        return encoder.encodeAll(elements, Consumer::accept);
    }

    @Override
    public long wakeMillis() {
        return unfinished == 0 ? WakeTime.NEVER : wakeMillis;
    }
}
