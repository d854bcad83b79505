package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.EventWindow;
import dev.casty.runtime.durable.parts.LoggedEvents;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.RequestRows;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredEvent;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.runtime.storage.request.RequestRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link StoredState} other than its fields: reminders, deliveries, calls, requests and events.
 *
 * <p>They are decoded by the same {@link StateParts} as in a running actor, but each only when it is first needed, so that
 * a damaged part doesn't hide the others. Any method throws {@link CodecException} if a part that it needs is malformed.
 */
public final class StoredParts {
    private final Map<String, Chunks> byKey = new LinkedHashMap<>();
    private final StateParts decoded = new StateParts();

    /** The arrays of elements that the entries have added to one part. */
    private static final class Chunks {
        final List<EntrySlice> all = new ArrayList<>();
        int decoded;

        /** A part that has failed to load is incomplete, so it must keep failing. */
        @Nullable
        CodecException failure;
    }

    /**
     * A stored message.
     *
     * @param id the id of a delivery, the name of a reminder or the position of an event
     * @param type the stable name of the message's class
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Message(String id, String type, byte[] bytes) {
        public String simpleName() {
            return StoredState.withoutPackage(type);
        }

        private static Message of(String id, StoredMessage stored) {
            return new Message(id, stored.type(), stored.bytes());
        }
    }

    /** A reminder, whose interval is null if it fires once. */
    public record PendingReminder(
            Message message, Instant due, @Nullable Duration interval) {}

    /**
     * A delivery to a path.
     *
     * @param receiverType the stable name of the receiver's class
     * @param reason empty unless the delivery is a dead letter
     */
    public record Delivery(Message message, String receiver, String receiverType, String reason) {}

    /** A call whose result the actor has yet to handle. */
    public record Call(
            Message message,
            String receiver,
            String outcome,
            @Nullable Instant deadline) {}

    /**
     * A {@code once} request or a call that the actor has handled.
     *
     * @param key the kind, a colon and the name
     * @param kind {@code id}, {@code source} or {@code call}, or {@code skipped} for the gaps in a source's numbers
     * @param number its position in its source
     */
    public record Request(
            String key,
            String kind,
            long number,
            String type,
            String outcome,
            @Nullable Instant expiry) {
        public boolean isOfSource() {
            return key.startsWith(RequestTable.SOURCE);
        }

        public boolean isSkipped() {
            return key.startsWith(RequestTable.SKIPPED);
        }
    }

    StoredParts() {}

    void add(String key, EntrySlice elements) {
        byKey.computeIfAbsent(key, _ -> new Chunks()).all.add(elements);
    }

    /** Returns all parts, for a repair or a deletion to change. */
    public StateParts decodeAll() {
        byKey.keySet().forEach(this::decode);
        return decoded;
    }

    StateParts decode(String key) {
        var chunks = byKey.get(key);
        while (chunks != null && chunks.decoded < chunks.all.size()) {
            if (chunks.failure != null) {
                throw chunks.failure;
            }
            try {
                decoded.load(key, chunks.all.get(chunks.decoded).reader());
                chunks.decoded++;
            } catch (CodecException e) {
                chunks.failure = e;
            }
        }
        return decoded;
    }

    boolean isTombstone() {
        return decode(EntryWriter.TOMBSTONE).isDeleted();
    }

    public int reminderCount() {
        return (int) decode(EntryWriter.REMINDERS).reminders().all().count();
    }

    /** Returns the reminders, earliest first. */
    public List<PendingReminder> reminders() {
        return decode(EntryWriter.REMINDERS)
                .reminders()
                .all()
                .map(each -> new PendingReminder(
                        Message.of(each.name(), each.message()),
                        Instant.ofEpochMilli(each.dueMillis()),
                        each.intervalMillis() == 0 ? null : Duration.ofMillis(each.intervalMillis())))
                .toList();
    }

    /** Returns the pending deliveries, the oldest for each receiver first. */
    public List<Delivery> deliveries() {
        return sequences()
                .flatMap(each -> each.pending().stream())
                .map(each -> delivery(each, ""))
                .toList();
    }

    public List<Delivery> deadLetters() {
        return sequences()
                .flatMap(each -> each.deadLetters().stream())
                .map(each -> delivery(each.entry(), each.reason()))
                .toList();
    }

    Stream<DeliverySequence> sequences() {
        return decode(EntryWriter.OUTBOX).outbox().sequences().stream();
    }

    private static Delivery delivery(OutboxEntry entry, String reason) {
        var receiver = StoredAddress.read(entry.sequence().receiver());
        return new Delivery(Message.of(entry.id(), entry.message()), receiver.path(), receiver.type(), reason);
    }

    /** Returns the deliveries and replies that the actor has stashed, oldest first. */
    public List<Message> stashed() {
        return decode(EntryWriter.STASH).stash().items().stream()
                .map(each -> Message.of(each.id(), each.message()))
                .toList();
    }

    /** Like {@link #events()}, with the events that only the event log has. Blocks if there are any. */
    public List<Message> events(Supplier<LoggedEvents.Source> log) {
        var window = decode(EntryWriter.EVENTS).events().window();
        return eventsOf(window.hasPlaceholdersFrom(0) ? LoggedEvents.restore(window, log.get()) : window, 0);
    }

    /** Returns the events that are kept for readers, oldest first. It omits those whose position is not stored. */
    public List<Message> events() {
        return eventsOf(decode(EntryWriter.EVENTS).events().window(), 0);
    }

    static List<Message> eventsOf(EventWindow window, int first) {
        return IntStream.range(first, window.size())
                .filter(index -> window.get(index).run() != StoredEvent.UNKNOWN_RUN)
                .mapToObj(index -> Message.of(
                        window.positionAfter(index + 1).toPublic().text(),
                        window.get(index).message()))
                .toList();
    }

    public List<Call> calls() {
        return decode(EntryWriter.CALLS).calls().all().stream()
                .map(each -> new Call(
                        Message.of(each.id(), each.message()),
                        StoredAddress.read(each.receiver()).path(),
                        outcomeOf(each.reply()),
                        instantOf(each.deadlineMillis())))
                .toList();
    }

    /** Returns the requests that the actor remembers, oldest first. */
    public List<Request> requests() {
        return requests(List::of);
    }

    /** Returns the requests in the state, followed by the rows from the table of requests if the state has any there. */
    public List<Request> requests(Supplier<List<RequestRow>> rows) {
        var table = decode(EntryWriter.REQUESTS).requests();
        var fromRows = (table.hasRows() ? rows.get() : List.<RequestRow>of())
                .stream()
                        .sorted(Comparator.comparingLong(RequestRow::expiresMillis))
                        .map(RequestRows::toRequest);
        return Stream.concat(table.all().stream(), fromRows)
                .map(each -> new Request(
                        each.key(),
                        each.prefix().replace(":", ""),
                        each.number(),
                        each.message().type(),
                        outcomeOf(each.reply()),
                        instantOf(each.expiresMillis())))
                .toList();
    }

    private static String outcomeOf(StoredReply reply) {
        return reply.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static @Nullable Instant instantOf(long millis) {
        return millis == WakeTime.NEVER ? null : Instant.ofEpochMilli(millis);
    }

    /**
     * Returns a part as one array for an export, or null if the state lacks it. Only the spec and the reminders are
     * compacted, so the other parts can be exported even if they are damaged.
     */
    public byte @Nullable [] serialize(String key) {
        var encoder = new StateEncoder(Surroundings.NONE);
        var chunks = byKey.get(key);
        return chunks == null
                ? null
                : switch (key) {
                    case EntryWriter.ACTIVATION_RECORD ->
                        decode(key).activationRecord().snapshot(encoder);
                    case EntryWriter.REMINDERS -> decode(key).reminders().snapshot(encoder);
                    default -> encoder.encode(out -> concat(chunks.all, out));
                };
    }

    private static void concat(List<EntrySlice> chunks, Packer out) {
        out.packArrayHeader(chunks.stream()
                .mapToInt(each -> each.reader().unpackArrayHeader())
                .sum());
        for (var each : chunks) {
            var in = each.reader();
            in.unpackArrayHeader();
            int start = each.start() + in.offset();
            out.buffer().writeBytes(each.entry(), start, each.end() - start);
        }
    }
}
