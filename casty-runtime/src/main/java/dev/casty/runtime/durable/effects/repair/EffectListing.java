package dev.casty.runtime.durable.effects.repair;

import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.format.EntryStamp;
import dev.casty.runtime.durable.inspection.StoredAddress;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.parts.CallTable;
import dev.casty.runtime.durable.parts.DeadLetterNote;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import dev.casty.stream.Emitted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes the effects in the parts of one actor's state. Each instance is used once. */
public final class EffectListing {
    private static final int MAX_ERROR_CHARS = 800;

    private final String path;
    private final String node;
    private final ActorClasses classes;
    private final boolean includesScheduled;
    private final List<EffectReport> found = new ArrayList<>();
    private @Nullable ActorType<?, ?> type;
    private String typeName = "";
    private Map<String, Failure> failures = Map.of();
    private @Nullable Instant knownSince;
    /** Why the actor can't run, which makes all of its effects fail. */
    private String obstacle = "";

    /** The unsuccessful attempts of an effect. */
    public record Failure(Instant since, int attempts, String cause) {}

    /** {@code includesScheduled} selects the reminders that are not failing. */
    public EffectListing(String path, String node, ActorClasses classes, boolean includesScheduled) {
        this.path = path;
        this.node = node;
        this.classes = classes;
        this.includesScheduled = includesScheduled;
    }

    /** Lists the effects of an actor in memory. {@code since} stands in for the time of those that it has recovered. */
    public List<EffectReport> ofRunning(
            ActorType<?, ?> actorType, StateParts parts, Map<String, Failure> byKey, Instant since) {
        type = actorType;
        typeName = actorType.name();
        failures = byKey;
        knownSince = since;
        addAll(parts);
        return found;
    }

    /** Lists the effects in a stored state. {@code whyStranded} is empty unless the actor's reactivation has failed. */
    public List<EffectReport> ofStored(List<Entry> entries, String whyStranded, long nowMillis) {
        var state = StoredState.of(entries);
        var parts = state.parts().decodeAll();
        if (!parts.hasEffects()) {
            return found;
        }
        var stableName = state.type();
        var last = entries.getLast().payload();
        var stamp = EntryStamp.of(last);
        failures = storedFailures(parts);
        type = classes.find(stableName);
        typeName = classes.displayName(stableName);
        knownSince = stamp == null ? null : Instant.ofEpochMilli(stamp.millis());
        obstacle = type == null ? classes.problem(stableName) : whyStranded;
        addAll(parts);
        if (!obstacle.isEmpty()
                && WakeTime.of(last) <= nowMillis
                && found.stream().allMatch(each -> each.status() == Status.DEAD_LETTER)) {
            add(EffectIds.CLEANUP, Kind.CLEANUP, self(), "", knownSince);
        }
        return found;
    }

    private static Map<String, Failure> storedFailures(StateParts parts) {
        var stored = new HashMap<String, Failure>();
        for (var each : parts.retries()) {
            stored.put(each.key(), new Failure(each.since(), each.attempts().total(), each.cause()));
        }
        return stored;
    }

    private void addAll(StateParts parts) {
        if (parts.hasOutbox()) {
            parts.outbox().sequences().forEach(each -> addSequence(each, parts));
        }
        if (parts.hasCalls()) {
            parts.calls().all().forEach(this::addCall);
        }
        if (parts.hasUnannouncedReplies()) {
            parts.requests().withoutAnsweredIds().filter(Request::isUnannounced).forEach(this::addDeferredReply);
        }
        if (parts.hasStash()) {
            for (var each : parts.stash().items()) {
                addOwn(each.id() + EffectIds.STASHED, Kind.STASHED, each.message(), knownSince);
            }
        }
        if (parts.hasReminders() && (includesScheduled || !obstacle.isEmpty() || !failures.isEmpty())) {
            parts.reminders()
                    .all()
                    .forEach(each -> addOwn(
                            EffectIds.of(each), Kind.REMINDER, each.message(), Instant.ofEpochMilli(each.dueMillis())));
        }
    }

    private void addSequence(DeliverySequence sequence, StateParts parts) {
        if (sequence.isDone()) {
            return;
        }
        var receiver = receiverAt(sequence.receiver());
        for (var entry : sequence.pending()) {
            var since = entry.addedMillis() == 0 ? knownSince : Instant.ofEpochMilli(entry.addedMillis());
            var message = nameOf(entry.message(), receiver);
            if (!entry.message().isCall()) {
                add(entry.id(), kindOf(entry, receiver), receiver, message, since);
            } else if (PartRepairs.pendingCall(parts, entry.id()) == null) {
                add(entry.id() + EffectIds.WITHDRAWAL, Kind.CALL, receiver, message, since);
            }
        }
        for (var each : sequence.deadLetters()) {
            var entry = each.entry();
            var note = DeadLetterNote.parse(each.note());
            found.add(new EffectReport(
                    path,
                    typeName,
                    node,
                    entry.id(),
                    kindOf(entry, receiver),
                    Status.DEAD_LETTER,
                    receiver.path(),
                    nameOf(entry.message(), receiver).intern(),
                    note.time(),
                    note.attempts(),
                    shorten(note.cause())));
        }
    }

    private void addCall(CallTable.Call call) {
        var since = Instant.ofEpochMilli(call.deadlineMillis() - call.timeoutMillis());
        var receiver = receiverAt(call.receiver());
        var message = nameOf(call.message(), receiver);
        if (call.reply().isPending()) {
            add(call.id(), Kind.CALL, receiver, message, since);
        } else {
            add(call.id() + EffectIds.RESULT, Kind.REPLY, self(), message, since);
        }
    }

    private void addDeferredReply(Request call) {
        var caller = receiverAt(Base64.getDecoder().decode(call.caller()));
        add(EffectIds.ofDeferredReply(call), Kind.REPLY, caller, call.message().nameFor(type), knownSince);
    }

    /** Adds an effect that the actor has to handle itself. */
    private void addOwn(String id, Kind kind, StoredMessage message, @Nullable Instant since) {
        add(id, kind, self(), message.nameFor(type), since);
    }

    private String nameOf(StoredMessage message, Receiver receiver) {
        return message.nameFor(classes.find(receiver.type()));
    }

    private void add(String id, Kind kind, Receiver receiver, String message, @Nullable Instant since) {
        var error = obstacle.isEmpty() ? classes.problem(receiver.type()) : obstacle;
        var earliest = since;
        int attempts = 0;
        for (var key : failures.isEmpty() ? List.<String>of() : EffectIds.failureKeys(id)) {
            var failure = failures.get(key);
            if (failure != null) {
                error = failure.cause();
                attempts = failure.attempts();
                earliest = since == null || failure.since().isBefore(since) ? failure.since() : since;
            }
        }
        if (kind != Kind.REMINDER || includesScheduled || !error.isEmpty()) {
            var status = error.isEmpty() ? Status.PENDING : Status.FAILING;
            found.add(new EffectReport(
                    path,
                    typeName,
                    node,
                    id,
                    kind,
                    status,
                    receiver.path(),
                    message.intern(),
                    earliest,
                    attempts,
                    shorten(error)));
        }
    }

    /** A receiver's path and the stable name of its class, which is empty for the actor itself. */
    private record Receiver(String path, String type) {}

    private Receiver self() {
        return new Receiver(path, "");
    }

    private static Receiver receiverAt(byte[] address) {
        var stored = StoredAddress.read(address);
        var name = stored.path();
        // The address of a clustered actor without replicas is its bare name.
        return new Receiver(name.contains("/") ? name : "cluster:/" + name, stored.type());
    }

    private Kind kindOf(OutboxEntry entry, Receiver receiver) {
        if (!failures.isEmpty() && failures.containsKey(entry.id() + EffectIds.REPLY)) {
            return Kind.REPLY;
        }
        var terms = entry.message().terms();
        if (terms != null) {
            return terms.kind() == DeliveryTerms.Kind.EVENT ? Kind.EVENT : Kind.DELIVERY;
        }
        var actorType = type;
        var events = actorType == null ? null : actorType.events();
        var message = entry.message().type();
        var follower = classes.find(receiver.type());
        boolean isEvent = actorType != null
                && events != null
                && MessageCodecs.numberOfStoredEvent(actorType, message) >= 0
                && (follower == null || events.followers().contains(follower.actorClass()));
        return isEvent || message.equals(Emitted.class.getName()) ? Kind.EVENT : Kind.DELIVERY;
    }

    /** The result is interned, because an incident repeats the same error. */
    private static String shorten(String error) {
        return Descriptions.abbreviate(error, MAX_ERROR_CHARS).intern();
    }
}
