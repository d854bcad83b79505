package dev.casty.runtime.durable.effects.repair;

import dev.casty.SystemEvent;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.durable.format.EntryStamp;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.CallTable;
import dev.casty.runtime.durable.parts.DeadLetterNote;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.Reminder;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.StateParts;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies a repair to the parts of a state, which the caller then commits. Each change has the effect's listed condition
 * as its precondition, so a repeated request changes nothing.
 */
public final class PartRepairs {
    /** Half of the backlog at which a sender stops taking messages. */
    private static final int MAX_PENDING = 5_000;

    private static final long MAX_PENDING_BYTES = 8 << 20;

    private final StateParts parts;
    private final Listener listener;
    private final EventBus events;
    private final long nowMillis;
    private String problem = "";

    /** Keeps the rest of an actor in step with the repairs of its parts. */
    public interface Listener {
        /** Returns whether a pending delivery is in a step that has to end before it can be dropped. */
        default boolean isBusy(OutboxEntry entry) {
            return false;
        }

        /** Ends an effect's backoff, and returns whether it is still failing. */
        boolean retry(String id);

        default void resent(OutboxEntry entry) {}

        default void dropped(OutboxEntry entry) {}

        /** Called when a call has been given an outcome, or its result has been removed. */
        default void callChanged(String id) {}

        /** Called when an effect's failures no longer matter. */
        void forget(String id);
    }

    public PartRepairs(StateParts parts, Listener listener, EventBus events, long nowMillis) {
        this.parts = parts;
        this.listener = listener;
        this.events = events;
        this.nowMillis = nowMillis;
    }

    public ActorRepair.Outcome apply(ActorRepair repair) {
        int repaired = 0;
        for (var each : repair.effects()) {
            boolean isApplied = switch (repair.action()) {
                case RETRY -> retry(each.id());
                case RESEND -> resend(each);
                case DROP -> drop(each);
                case FIRE -> fire(each.id());
                case CANCEL -> cancel(each);
            };
            repaired += isApplied ? 1 : 0;
        }
        return new ActorRepair.Outcome(repaired, problem);
    }

    /** The asks of a handler are stored by its own actor, so this renews only those of an effect that the actor handles itself. */
    private boolean retry(String id) {
        boolean isFailing = listener.retry(id);
        for (var each : isFailing ? AskNotes.in(parts) : List.<AskNotes>of()) {
            var scope = each.scope();
            if (each.isOfStep()
                    || EffectIds.failureKeys(id).stream()
                            .anyMatch(key -> scope.equals(key) || scope.startsWith(key + "@"))) {
                each.renewRefusedRequest();
            }
        }
        return isFailing;
    }

    /** A resent message that is dead-lettered again has the same id, but a later time. */
    private static boolean isAsListed(OutboxEntry deadLetter, EffectReport effect) {
        return deadLetter.sequence().deadLetters().stream()
                .anyMatch(each -> each.entry() == deadLetter
                        && Objects.equals(DeadLetterNote.parse(each.note()).time(), effect.since()));
    }

    private boolean resend(EffectReport effect) {
        var entry = parts.hasOutbox() ? parts.outbox().findDeadLetter(effect.id()) : null;
        if (entry == null || !isAsListed(entry, effect)) {
            return false;
        } else if (parts.outbox().pending() >= MAX_PENDING) {
            problem = "it has " + MAX_PENDING + " or more pending deliveries, which must be handled first";
            return false;
        } else if (parts.outbox().pendingBytes() >= MAX_PENDING_BYTES) {
            problem =
                    "it has " + MAX_PENDING_BYTES + " or more bytes of pending deliveries, which must be handled first";
            return false;
        }
        var resent = parts.outbox().resend(entry);
        resent.addedAt(nowMillis);
        listener.resent(resent);
        return true;
    }

    private boolean drop(EffectReport effect) {
        var id = EffectIds.base(effect.id());
        if (effect.kind() == Kind.CLEANUP) {
            return true; // the entry's wake time ends it
        } else if (effect.kind() == Kind.STASHED) {
            return dropStashed(effect, id);
        } else if (effect.id().endsWith(EffectIds.RESULT)) {
            return dropResult(effect, id);
        } else if (effect.id().endsWith(EffectIds.DEFERRED)) {
            return dropDeferredReply(effect, RequestTable.CALL + id);
        } else if (effect.kind() == Kind.CALL && !effect.id().endsWith(EffectIds.WITHDRAWAL)) {
            return dropCall(effect);
        }
        return parts.hasOutbox() && dropDelivery(effect, id);
    }

    private boolean dropDelivery(EffectReport effect, String id) {
        var outbox = parts.outbox();
        boolean isDead = effect.status() == Status.DEAD_LETTER;
        var entry = isDead ? outbox.findDeadLetter(id) : outbox.findPending(id);
        if (entry == null) {
            return false;
        } else if (!isDead && listener.isBusy(entry)) {
            problem = "the delivery " + id + " is being committed or confirmed";
            return false;
        }
        report(effect);
        if (!isDead) {
            outbox.deadLetter(entry, "");
        }
        outbox.drop(entry);
        listener.forget(effect.id());
        listener.dropped(entry);
        return true;
    }

    /** As at its deadline, the call's delivery stays in the outbox and becomes a withdrawal. */
    private boolean dropCall(EffectReport effect) {
        var call = pendingCall(parts, effect.id());
        if (call != null) {
            report(effect);
            parts.calls().abandon(call, "an operator has dropped the call");
            listener.callChanged(call.id());
        }
        return call != null;
    }

    static CallTable.@Nullable Call pendingCall(StateParts parts, String id) {
        var call = parts.hasCalls() ? parts.calls().get(id) : null;
        return call != null && call.reply().isPending() ? call : null;
    }

    private boolean dropResult(EffectReport effect, String id) {
        boolean exists = parts.hasCalls() && parts.calls().get(id) != null;
        if (exists) {
            report(effect);
            parts.calls().remove(id);
            listener.callChanged(id);
        }
        return exists;
    }

    /** A caller that still waits learns of the loss only at its deadline, or when its call is dropped too. */
    private boolean dropDeferredReply(EffectReport effect, String key) {
        var call = parts.hasRequests() ? parts.requests().get(key) : null;
        boolean exists = call != null && call.isUnannounced();
        if (exists) {
            report(effect);
            parts.requests().release(key);
            parts.requests().writeSoon();
            listener.forget(effect.id());
        }
        return exists;
    }

    private boolean dropStashed(EffectReport effect, String id) {
        var item = parts.hasStash() ? parts.stash().get(id) : null;
        if (item != null) {
            report(effect);
            parts.removeStashed(item);
            listener.forget(effect.id());
        }
        return item != null;
    }

    /** An overdue reminder keeps its time, so that a series loses no ticks. */
    private boolean fire(String id) {
        var reminder = reminder(id);
        if (reminder != null && reminder.dueMillis() > nowMillis) {
            // A series must not come back to the same id, or a repeated request would fire it again.
            long due = nowMillis - (reminder.dueMillis() == nowMillis + reminder.intervalMillis() ? 1 : 0);
            parts.reminders()
                    .set(reminder.name(), due, reminder.intervalMillis(), reminder.isTicking(), reminder.message());
        } else if (reminder != null) {
            listener.retry(id);
        }
        return reminder != null;
    }

    /** A series is canceled even if it has ticked since it was listed, unless that tick has ended its failure. */
    private boolean cancel(EffectReport effect) {
        var reminder = parts.hasReminders() ? parts.reminders().get(EffectIds.base(effect.id())) : null;
        if (reminder == null
                || ((reminder.intervalMillis() == 0 || effect.status() == Status.FAILING)
                        && reminder(effect.id()) == null)) {
            return false;
        }
        report(effect);
        listener.forget(effect.id());
        return parts.reminders().cancel(reminder.name());
    }

    private @Nullable Reminder reminder(String id) {
        var reminder = parts.hasReminders() ? parts.reminders().get(EffectIds.base(id)) : null;
        return reminder != null && EffectIds.of(reminder).equals(id) ? reminder : null;
    }

    /** Reports a loss before it is committed, because this node may never learn the outcome of the commit. */
    private void report(EffectReport effect) {
        var consequence = effect.id().endsWith(EffectIds.DEFERRED)
                ? "The reply to " + effect.message() + " will not be sent to " + effect.receiver()
                        + "; drop the call there too, or it waits forever unless it has a deadline"
                : effect.message() + " will not be sent to " + effect.receiver()
                        + "; send a new message if it is still needed";
        var request = "operator has asked to " + (effect.kind() == Kind.REMINDER ? "cancel " : "drop ") + effect.id()
                + " of " + effect.actor();
        events.warn(PartRepairs.class, "An " + request + ". " + consequence);
        events.publish(new SystemEvent.DeadLetter(effect.receiver(), effect.message(), "an " + request));
    }

    /**
     * Returns the journal entry with the repairs, for an actor that is not in memory.
     *
     * @param canRun false to wake the actor only for messages, because it could never do its bookkeeping
     */
    public byte[] toEntry(StateEncoder encoder, boolean canRun) {
        long wakeMillis = canRun || parts.hasMessages()
                ? parts.wakeMillis()
                : parts.reminders().wakeMillis();
        var changes = parts.changes(encoder);
        var payload = WakeTime.put(wakeMillis, changes == null ? new byte[0] : EntryWriter.write(changes, encoder));
        return new EntryStamp(nowMillis, "(repair)").appendTo(payload);
    }
}
