package dev.casty.runtime.durable.effects;

import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.failure.AttemptOutcome.Reason;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.effects.outbox.CallPeer;
import dev.casty.runtime.durable.effects.repair.EffectIds;
import dev.casty.runtime.durable.parts.CallReplies.CallId;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells callers to fetch their deferred replies, so that neither side has to stay in memory while a reply is pending.
 * An announcement is repeated until the caller has committed the reply, which is then released. Its only stored form is
 * the answered entry in the {@link RequestTable}, so it survives whatever that entry does. Confined to the actor's
 * thread.
 */
final class ReplyAnnouncer {
    /** The number of replies that one caller fetches at a time. */
    private static final int WINDOW = 256;

    /** The time that a caller has to fetch and release a reply before it is reminded. */
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Activation activation;
    private final RequestTable table;
    private final Map<String, Announcement> byKey = new HashMap<>();
    private final Map<String, Caller> callers = new HashMap<>();
    private boolean hasResumed;

    /** Each caller has its own window, so that one that is down delays no other. */
    private static final class Caller {
        final Queue<Announcement> waiting = new ArrayDeque<>();
        int started;
    }

    ReplyAnnouncer(Activation activation) {
        this.activation = activation;
        table = activation.parts.requests();
    }

    /** Announces the replies that an earlier activation has left, once background work may start. */
    void resume() {
        if (!hasResumed && activation.runsBackgroundWork()) {
            hasResumed = true;
            var keys = table.calls().unannounced();
            if (!keys.isEmpty()) {
                activation.afterWrite(() -> keys.forEach(this::announce)); // a merge may not be durable yet
            }
        }
    }

    /** Announces a reply when the current change is durable. */
    void announceAfterCommit(String key) {
        activation.storeSpec();
        activation.hold(DeferredEffect.of(() -> activation.runBetweenMessages(() -> announce(key))));
    }

    private void announce(String key) {
        var call = table.get(key);
        if (call != null && call.isUnannounced() && !byKey.containsKey(key)) {
            var announcement = new Announcement(call);
            byKey.put(key, announcement);
            callers.computeIfAbsent(call.caller(), _ -> new Caller()).waiting.add(announcement);
            startNext(call.caller());
        }
    }

    private void startNext(String address) {
        var caller = callers.get(address);
        while (caller != null && caller.started < WINDOW && !caller.waiting.isEmpty()) {
            var next = caller.waiting.remove();
            if (next.isNeeded()) {
                caller.started++;
                next.startedFor = caller;
                next.send();
            } else {
                byKey.remove(next.call.key());
            }
        }
        if (caller != null && caller.started == 0) {
            callers.remove(address);
        }
    }

    /** Removes a deferred reply that its caller has committed, or that an operator has dropped. */
    void release(String key) {
        table.release(key);
        end(key);
    }

    private void end(String key) {
        var announcement = byKey.get(key);
        if (announcement != null && announcement.startedFor != null) {
            byKey.remove(key);
            announcement.retry.cancel();
            activation.failures.clear(announcement.failureKey());
            announcement.startedFor.started--;
            startNext(announcement.call.caller());
        }
        if (!table.calls().hasUnannounced()) {
            table.writeSoon(); // resets the wake time
            activation.write();
        }
    }

    private final class Announcement {
        final Request call;
        final ActivationTimer retry = new ActivationTimer(activation, this::repeat);

        @Nullable
        Caller startedFor;

        private String callerPath = "an unknown actor";

        Announcement(Request call) {
            this.call = call;
        }

        boolean isNeeded() {
            var current = table.get(call.key());
            return current != null && current.isUnannounced();
        }

        String failureKey() {
            return EffectIds.ofDeferredReply(call);
        }

        void send() {
            var id = CallId.of(call.key());
            try {
                var caller = CallPeer.at(Base64.getDecoder().decode(call.caller()), activation);
                callerPath = caller.endpoint().path();
                caller.signal(new CallSignal(CallSignal.Kind.READY, id.sequence(), id.number()), this::answered);
            } catch (RuntimeException e) { // from the address of a class that this program lacks
                failed(e);
            }
        }

        private void repeat() {
            if (isNeeded()) {
                send();
            } else {
                end(call.key());
            }
        }

        private void answered(AttemptOutcome outcome) {
            var failure = outcome.cause();
            boolean hasOutcome = outcome instanceof AttemptOutcome.Handled(var reply) && Boolean.TRUE.equals(reply);
            if (byKey.get(call.key()) != this) {
                return;
            } else if (hasOutcome || outcome.isRejected(Reason.MISSING)) {
                release(call.key()); // a caller with an open call has at least a tombstone
            } else if (failure != null) {
                failed(failure);
            } else {
                activation.failures.clear(failureKey());
                retry.setWithin(REPEAT_NANOS);
            }
        }

        private void failed(Throwable cause) {
            var subject = new Subject(
                    failureKey(), callerPath, "the reply to " + call.message().nameFor(activation.type()));
            retry.setWithin(activation.failures.missed(subject, cause).waitNanos(activation.nanoTime()));
        }
    }
}
