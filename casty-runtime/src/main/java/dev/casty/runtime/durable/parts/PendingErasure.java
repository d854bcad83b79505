package dev.casty.runtime.durable.parts;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.signature.Signatures;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the effects that were pending at an erasure, by a hash of their content. When one of them is finished,
 * earlier entries still contain it, so the state is due for a snapshot. The hashes are stored as an internal entry of
 * the {@link RequestTable}.
 */
public record PendingErasure(StateParts parts) {
    private static final String KEY = RequestTable.SKIPPED + "erasure";

    private @Nullable Set<Integer> stored() {
        var entry = parts.hasRequests() ? parts.requests().get(KEY) : null;
        if (entry == null) {
            return null;
        }
        var hashes = new TreeSet<Integer>();
        for (var in = ByteBuffer.wrap(entry.reply().value().bytes()); in.remaining() >= Integer.BYTES; ) {
            hashes.add(in.getInt());
        }
        return hashes;
    }

    /** Whether a remembered effect has been finished or dead-lettered since. */
    public boolean isDue() {
        var hashes = stored();
        return hashes != null && !pending().containsAll(hashes);
    }

    /** Whether a message was pending at the erasure. */
    public boolean includes(StoredMessage message) {
        var hashes = stored();
        return hashes != null && hashes.contains(Arrays.hashCode(message.bytes()));
    }

    /** Returns the number of distinct messages and replies that an erasure would have to keep. */
    public int countPending() {
        return pending().size();
    }

    /** Returns the number of dead letters that an erasure has kept whole, because nothing in them is marked as sensitive. */
    public int countDeadLetters() {
        return keptDeadLetters().size();
    }

    /** Remembers all effects that are pending now. A snapshot must follow. */
    public void begin() {
        store(pending());
    }

    /** Remembers some of the pending effects, in addition to earlier ones. A snapshot must follow. */
    public void add(List<StoredMessage> messages) {
        var hashes = Objects.requireNonNullElseGet(stored(), TreeSet<Integer>::new);
        messages.forEach(each -> hashes.add(Arrays.hashCode(each.bytes())));
        store(hashes);
    }

    /** Forgets the effects that are no longer pending. A snapshot must follow. */
    public void advance() {
        var hashes = Objects.requireNonNull(stored(), "hashes");
        hashes.retainAll(pending());
        store(hashes);
    }

    private void store(Set<Integer> hashes) {
        var bytes = ByteBuffer.allocate(Integer.BYTES * hashes.size());
        hashes.forEach(bytes::putInt);
        var entry = RequestTable.Request.internal(KEY, WakeTime.NEVER, StoredReply.ofBytes(bytes.array()));
        if (!hashes.isEmpty() || parts.hasRequests()) {
            parts.requests().note(KEY, hashes.isEmpty() ? null : entry);
        }
    }

    private List<StoredMessage> keptDeadLetters() {
        var sequences = parts.hasOutbox() ? parts.outbox().sequences() : List.<DeliverySequence>of();
        return sequences.stream()
                .flatMap(each -> each.deadLetters().stream())
                .filter(each -> DeadLetterNote.parse(each.note()).isErased())
                .map(each -> each.entry().message())
                .filter(each -> each.bytes().length > 1 && !Signatures.isErased(each.signature()))
                .toList();
    }

    private Set<Integer> pending() {
        var messages = new ArrayList<>(keptDeadLetters());
        if (parts.hasOutbox()) {
            for (var sequence : parts.outbox().sequences()) {
                sequence.pending().forEach(each -> messages.add(each.message()));
                var carrier = sequence.lastConfirmed();
                if (carrier != null && sequence.isDone()) {
                    messages.add(carrier.message());
                }
            }
        }
        if (parts.hasCalls()) {
            for (var call : parts.calls().all()) {
                messages.addAll(List.of(call.message(), call.reply().value()));
            }
        }
        if (parts.hasRequests()) {
            parts.requests()
                    .withoutAnsweredIds()
                    .filter(RequestTable.Request::isCall)
                    .forEach(each -> messages.add(each.reply().value()));
        }
        messages.addAll(new SagaNotes(parts).heldMessages());
        if (parts.hasStash()) {
            parts.stash().items().forEach(each -> messages.add(each.message()));
        }
        if (parts.hasReminders()) {
            parts.reminders()
                    .all()
                    .filter(each -> !each.name().equals(SagaNotes.REMINDER)
                            && !each.name().equals(SagaNotes.REPORT_REMINDER))
                    .forEach(each -> messages.add(each.message()));
        }
        // One byte is a message without components.
        return messages.stream()
                .filter(each -> each.bytes().length > 1)
                .map(each -> Arrays.hashCode(each.bytes()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
