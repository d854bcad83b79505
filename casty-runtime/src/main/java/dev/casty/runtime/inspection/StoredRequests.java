package dev.casty.runtime.inspection;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredReply;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Reads an actor's remembered requests and its open calls from its stored state, for tools. */
public final class StoredRequests {
    /** The keys of the two parts in an entry. */
    public static final Set<String> KEYS = Set.of(EntryWriter.REQUESTS, EntryWriter.CALLS);

    private StoredRequests() {}

    /** Describes each request that the actor remembers, oldest first, without its reply. */
    public static List<String> requests(StoredState state) {
        return parts(state, EntryWriter.REQUESTS).requests().all().stream()
                .filter(each -> !each.prefix().equals(RequestTable.SKIPPED))
                .map(each ->
                        each.key() + (each.prefix().equals(RequestTable.SOURCE) ? " at " + each.number() : "") + ": "
                                + each.message().type() + ", " + describe(each.reply())
                                + (each.expiresMillis() == WakeTime.NEVER
                                        ? ""
                                        : ", until " + Instant.ofEpochMilli(each.expiresMillis())))
                .toList();
    }

    /** Describes each call whose result the actor has yet to handle. */
    public static List<String> calls(StoredState state) {
        return parts(state, EntryWriter.CALLS).calls().all().stream()
                .map(each -> each.id() + " to " + StoredDeliveries.path(each.receiver()) + ": "
                        + each.message().type() + ", " + describe(each.reply())
                        + (each.hasDeadline() ? ", deadline " + Instant.ofEpochMilli(each.deadlineMillis()) : ""))
                .toList();
    }

    private static StateParts parts(StoredState state, String key) {
        var elements = state.fields().get(key);
        return elements == null ? new StateParts() : StateParts.read(key, elements);
    }

    private static String describe(StoredReply reply) {
        return switch (reply.state()) {
            case PENDING -> "pending";
            case DONE -> "done";
            case REFUSED -> "refused";
            case NO_REPLY -> "no reply";
        };
    }
}
