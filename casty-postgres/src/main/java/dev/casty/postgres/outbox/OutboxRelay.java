package dev.casty.postgres.outbox;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import dev.casty.journal.KeyedMessages;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sender of all outbox messages. It commits a batch of rows as deliveries, together with the ids of those rows, so
 * that any process can delete them later. {@link OutboxTransfer} is the other side of the protocol.
 *
 * <p>It takes only the rows that its {@link AdmissionPolicy} allows. During a rolling upgrade, the relay or a poller
 * may predate that policy, so the components that concern it are nullable.
 */
@Actor
@Durable
@Keyed(OutboxRelay.NAME)
@StableName("casty.OutboxRelay")
public final class OutboxRelay implements DeliveryBacklog.SelfLimiting {
    public static final String NAME = "casty_outbox";

    private static final int MAX_ERROR_LENGTH = 500;
    private static final AdmissionPolicy ADMISSION =
            AdmissionPolicy.forHeap(Runtime.getRuntime().maxMemory());

    /** Asks for the last batch, and for how many rows each of these receivers has room. */
    @StableName("casty.OutboxRelay.Begin")
    public record Begin(@Nullable List<OldestRow> waiting) {
        /** Asks only for the last batch. */
        public Begin() {
            this(null);
        }
    }

    /**
     * The reply to {@link Begin}.
     *
     * @param ids the rows that have become deliveries, but may still be in the table
     * @param room a number of rows for each waiting receiver. If all are zero, nothing was written, and there are no
     *     ids
     */
    public record LastBatch(
            long version, List<UUID> ids, @Nullable List<Integer> room) {}

    /** Reserves the next batch for the holder of a unique ticket, unless the version has changed. */
    @StableName("casty.OutboxRelay.Reserve")
    public record Reserve(long version, UUID ticket) {}

    /** Passes the reserved batch. */
    @StableName("casty.OutboxRelay.Take")
    public record Take(UUID ticket, List<OutboxRow> rows) {}

    /**
     * The rows that were taken and those that failed. There was no room for the others.
     *
     * @param isTooLate whether the reservation had ended, so that no row was considered
     */
    public record Taken(List<UUID> ids, Map<UUID, String> errors, boolean isTooLate) {}

    /** Counted so that {@link Begin} writes, which fails if the database has lost the state that is in memory. */
    long transfers;

    long version;
    List<UUID> lastBatch = new ArrayList<>();

    @Nullable
    UUID reservation;

    private transient @Nullable KeyedMessages messages;

    @On
    LastBatch begin(Begin request, OutboxRelayContext ctx) {
        var backlog = DeliveryBacklog.of(ctx);
        backlog.closeIdleAbove(ADMISSION.maxIdleWeight());
        var room = request.waiting() == null
                ? null
                : request.waiting().stream()
                        .map(each -> (int) (ADMISSION.allowance(backlog, each) / each.weight()))
                        .toList();
        if (room != null && room.stream().allMatch(rows -> rows == 0)) {
            return new LastBatch(version, List.of(), room); // polling behind a blocked backlog writes nothing
        }
        transfers++;
        return new LastBatch(version, List.copyOf(lastBatch), room);
    }

    @On
    boolean reserve(Reserve request) {
        if (request.version() != version) {
            return false;
        }
        version++;
        reservation = request.ticket();
        return true;
    }

    @On
    Taken take(Take batch, OutboxRelayContext ctx) {
        if (!batch.ticket().equals(reservation)) {
            return new Taken(List.of(), Map.of(), true);
        }
        version++;
        reservation = null;
        var taken = deliver(batch.rows(), ctx);
        lastBatch = new ArrayList<>(taken.ids());
        return taken;
    }

    /** Skips a receiver's rows after one that fails or doesn't fit, which keeps its messages in order. */
    private Taken deliver(List<OutboxRow> rows, OutboxRelayContext ctx) {
        if (messages == null) {
            messages = new KeyedMessages(ctx.system());
        }
        var backlog = DeliveryBacklog.of(ctx);
        var ids = new ArrayList<UUID>();
        var errors = new LinkedHashMap<UUID, String>();
        var allowances = new HashMap<String, Long>();
        for (var row : rows) {
            var next = OldestRow.of(row);
            allowances.computeIfAbsent(next.receiver(), receiver -> ADMISSION.allowance(backlog, next));
            if (allowances.merge(next.receiver(), -next.weight(), Long::sum) < 0) {
                continue;
            }
            try {
                messages.deliver(row.message(), ctx);
                ids.add(row.id());
            } catch (RuntimeException | LinkageError | AssertionError e) { // also from the message's constructor
                allowances.put(next.receiver(), 0L);
                errors.put(row.id(), describe(e));
            }
        }
        return new Taken(ids, errors, false);
    }

    /** Returns one short line of ASCII, which a database in any encoding can store. */
    private static String describe(Throwable failure) {
        var text = failure.toString().replaceAll("\\P{Print}", "?");
        return text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
    }
}
