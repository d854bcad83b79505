package dev.casty.postgres.outbox;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import dev.casty.journal.KeyedMessages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sender of all outbox messages. It commits a batch of rows as deliveries, together with the ids of those rows, so
 * that any process can delete them later. {@link OutboxTransfer} is the other side of the protocol.
 */
@Actor
@Durable
@Keyed(OutboxRelay.NAME)
@StableName("casty.OutboxRelay")
public final class OutboxRelay {
    public static final String NAME = "casty_outbox";

    private static final int MAX_ERROR_LENGTH = 500;

    /** Asks for the last batch. */
    @StableName("casty.OutboxRelay.Begin")
    public record Begin() {}

    /** The rows that have become deliveries, but may still be in the table. */
    public record LastBatch(long version, List<UUID> ids) {}

    /** Reserves the next batch for the holder of a unique ticket, unless the version has changed. */
    @StableName("casty.OutboxRelay.Reserve")
    public record Reserve(long version, UUID ticket) {}

    /** Passes the reserved batch. */
    @StableName("casty.OutboxRelay.Take")
    public record Take(UUID ticket, List<OutboxRow> rows) {}

    /** The rows that were taken and those that failed. Both are empty if the reservation has ended. */
    public record Taken(List<UUID> ids, Map<UUID, String> errors) {}

    /** Counted so that {@link Begin} writes, which fails if the database has lost the state that is in memory. */
    long transfers;

    long version;
    List<UUID> lastBatch = new ArrayList<>();

    @Nullable
    UUID reservation;

    private transient @Nullable KeyedMessages messages;

    @On
    LastBatch begin(Begin request) {
        transfers++;
        return new LastBatch(version, List.copyOf(lastBatch));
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
            return new Taken(List.of(), Map.of());
        }
        version++;
        reservation = null;
        var taken = deliver(batch.rows(), ctx);
        lastBatch = new ArrayList<>(taken.ids());
        return taken;
    }

    /** Skips the rows after a failed one for the same receiver, which keeps that receiver's messages in order. */
    private Taken deliver(List<OutboxRow> rows, OutboxRelayContext ctx) {
        if (messages == null) {
            messages = new KeyedMessages(ctx.system());
        }
        var ids = new ArrayList<UUID>();
        var errors = new LinkedHashMap<UUID, String>();
        var blocked = new HashSet<String>();
        for (var row : rows) {
            if (blocked.contains(row.message().receiver())) {
                continue;
            }
            try {
                messages.deliver(row.message(), ctx);
                ids.add(row.id());
            } catch (RuntimeException | LinkageError | AssertionError e) { // also from the message's constructor
                blocked.add(row.message().receiver());
                errors.put(row.id(), describe(e));
            }
        }
        return new Taken(ids, errors);
    }

    /** Returns one short line of ASCII, which a database in any encoding can store. */
    private static String describe(Throwable failure) {
        var text = failure.toString().replaceAll("\\P{Print}", "?");
        return text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
    }
}
