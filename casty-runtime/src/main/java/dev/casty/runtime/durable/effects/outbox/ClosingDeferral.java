package dev.casty.runtime.durable.effects.outbox;

import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.DeferredSequences;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.Outbox;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.signature.Signatures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which sequences of a patient sender are {@link DeferredSequences}, and extends its lease while they wait.
 * Confined to the actor's thread.
 *
 * <p>The receiver must be durable, because a crash repeats the delivery. It must also be in this process, because it
 * has no other way to ask for the closing when it deletes its state.
 */
final class ClosingDeferral {
    /** A sender with more open sequences is too busy to become quiet, or would keep too many messages. */
    private static final int MAX_SEQUENCES = 16;

    private static final int MAX_MESSAGE_BYTES = 1 << 10;

    private final Activation activation;
    private final DeferredSequences deferred;
    private final Runnable closer;
    private final List<DeliverySequence> sequences = new ArrayList<>();

    ClosingDeferral(Activation activation, Runnable closer) {
        this.activation = activation;
        this.closer = closer;
        deferred = activation.system.deferredSequences;
    }

    /** A sequence keeps its last message, so a sensitive or large one must not wait. */
    void deliveryAdded(OutboxEntry entry, boolean isToLocalDurable) {
        forget(each -> !each.isOpen());
        var sequence = entry.sequence();
        if (!activation.bookkeeping.isPatient()
                || entry.message().isCall()
                || entry.size() > MAX_MESSAGE_BYTES
                || Signatures.hasSensitivePart(entry.message().signature())) {
            deferred.remove(sequence.id());
        } else if (isToLocalDurable && entry.number() == 1 && sequences.size() < MAX_SEQUENCES) {
            sequences.add(sequence);
            deferred.add(sequence.id(), closer);
        }
    }

    /** Only a running sender with nothing pending extends its lease, so a pending delivery is never recovered later. */
    boolean tryToWait() {
        var parts = activation.parts;
        var outbox = parts.outbox();
        if (parts.hasCalls()
                || !outbox.sequences().stream().allMatch(each -> each.isDone() && deferred.contains(each.id()))) {
            return false;
        } else if (!outbox.mayBeDue()) {
            return true;
        }
        long now = activation.wallMillis();
        long untilMillis = now + Outbox.LEASE_MILLIS;
        outbox.renewLease(now);
        var holds = activation.wakeHolds();
        return holds != null
                && !sequences.isEmpty()
                && parts.wakeMillis() >= untilMillis // a hold also hides the actor's reminders
                && holds.extend(activation.host.storedPath(activation.path), untilMillis);
    }

    /** Ends the deferral of all sequences, and returns whether any of them has yet to be closed. */
    boolean end() {
        boolean hasOpen = sequences.stream().anyMatch(DeliverySequence::isOpen);
        forget(_ -> true);
        return hasOpen;
    }

    private void forget(Predicate<DeliverySequence> filter) {
        for (int index = sequences.size() - 1; index >= 0; index--) {
            if (filter.test(sequences.get(index))) {
                deferred.remove(sequences.remove(index).id());
            }
        }
    }
}
