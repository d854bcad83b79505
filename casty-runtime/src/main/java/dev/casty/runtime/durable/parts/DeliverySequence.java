package dev.casty.runtime.durable.parts;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A run of consecutively numbered deliveries to one receiver, under a random id. Only the activation that opened a
 * sequence adds to it, so a state that is restored from a backup can never issue a number twice. Confined to the
 * actor's thread.
 */
public final class DeliverySequence {
    private final long id;
    private final byte[] receiver;
    private final byte @Nullable [] storedSpec;

    final Deque<OutboxEntry> pending = new ArrayDeque<>();
    final List<DeadLetter> deadLetters = new ArrayList<>();
    long lastNumber;
    boolean isOpen = true;

    /** The size of the pending deliveries. */
    long pendingBytes;

    @Nullable
    OutboxEntry lastConfirmed;

    /** This sequence's share of the outbox's counters. */
    int countedPending;

    long countedBytes;

    boolean isCountedUnfinished;

    /** The number up to which deliveries are confirmed, until that is written to the journal. */
    long unwrittenProgress;

    boolean hasUnwrittenProgress;

    DeliverySequence(long id, byte[] receiver, byte @Nullable [] storedSpec) {
        this.id = id;
        this.receiver = receiver;
        this.storedSpec = storedSpec;
    }

    /** A delivery that has used up its attempts, with the text of its {@link DeadLetterNote}. */
    public record DeadLetter(OutboxEntry entry, String note) {
        public String reason() {
            return DeadLetterNote.parse(note).cause();
        }
    }

    public long id() {
        return id;
    }

    /** Returns the receiver's encoded address. */
    public byte[] receiver() {
        return receiver;
    }

    /** Returns the encoded spec that reactivates the receiver, or null if only the application can spawn it. */
    public byte @Nullable [] storedSpec() {
        return storedSpec;
    }

    /** Returns the unconfirmed deliveries, oldest first. */
    public Collection<OutboxEntry> pending() {
        return pending;
    }

    public List<DeadLetter> deadLetters() {
        return List.copyOf(deadLetters);
    }

    /** Returns the delivery that was confirmed last, which carries the request to close the sequence. */
    public @Nullable OutboxEntry lastConfirmed() {
        return lastConfirmed;
    }

    /** Whether the sequence is part of the outbox: it has been neither rolled back nor closed. */
    public boolean isOpen() {
        return isOpen;
    }

    /** Whether the sequence can be closed. One with dead letters can't, because they would be lost with it. */
    public boolean isDone() {
        return pending.isEmpty() && deadLetters.isEmpty();
    }

    /** Returns the number up to which every delivery is confirmed or dead-lettered. */
    public long settledUpTo() {
        return pending.isEmpty() ? lastNumber : pending.getFirst().number() - 1;
    }

    Optional<OutboxEntry> findPending(long number) {
        return pending.stream().filter(each -> each.number() == number).findFirst();
    }

    void addLast(OutboxEntry entry) {
        pending.addLast(entry);
        pendingBytes += entry.size();
    }

    void addFirst(OutboxEntry entry) {
        pending.addFirst(entry);
        pendingBytes += entry.size();
    }

    void remove(OutboxEntry entry) {
        pendingBytes -= pending.removeLastOccurrence(entry) ? entry.size() : 0;
    }

    void clear() {
        pending.clear();
        pendingBytes = 0;
    }

    /** Returns a task that restores the current contents. */
    Runnable checkpoint() {
        var savedPending = List.copyOf(pending);
        var savedDeadLetters = deadLetters();
        long savedNumber = lastNumber;
        return () -> {
            clear();
            savedPending.forEach(this::addLast);
            deadLetters.clear();
            deadLetters.addAll(savedDeadLetters);
            lastNumber = savedNumber;
        };
    }

    void confirmUpTo(long number) {
        while (!pending.isEmpty() && pending.getFirst().number() <= number) {
            lastConfirmed = pending.removeFirst();
            pendingBytes -= lastConfirmed.size();
        }
        lastNumber = Math.max(lastNumber, number);
    }

    void deadLetter(long number, String reason) {
        findPending(number).ifPresent(entry -> {
            pending.remove(entry);
            pendingBytes -= entry.size();
            deadLetters.add(new DeadLetter(entry, reason));
        });
    }

    /** Moves a dead letter to the end of the pending deliveries. Does nothing in an older replica that lacks it. */
    void resend(long firstNumber, StoredMessage message) {
        if (deadLetters.removeIf(each -> each.entry().firstNumber() == firstNumber)) {
            addLast(new OutboxEntry(this, ++lastNumber, firstNumber, message));
        }
    }

    /** Replaces the message and the note of a dead letter. A snapshot must follow. */
    public void rewrite(DeadLetter dead, StoredMessage message, String note) {
        var entry = dead.entry();
        deadLetters.set(
                deadLetters.indexOf(dead),
                new DeadLetter(new OutboxEntry(this, entry.number(), entry.firstNumber(), message), note));
    }

    /** Replaces the message of the delivery that was confirmed last. A snapshot must follow. */
    public void rewriteLastConfirmed(UnaryOperator<StoredMessage> change) {
        var entry = lastConfirmed;
        if (entry != null) {
            lastConfirmed = new OutboxEntry(this, entry.number(), entry.firstNumber(), change.apply(entry.message()));
        }
    }

    void dropDeadLetter(long number) {
        for (var each : List.copyOf(deadLetters)) {
            if (each.entry().number() == number) {
                deadLetters.remove(each);
                lastConfirmed = lastConfirmed == null ? each.entry() : lastConfirmed;
            }
        }
    }
}
