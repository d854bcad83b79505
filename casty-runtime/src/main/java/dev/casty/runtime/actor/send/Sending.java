package dev.casty.runtime.actor.send;

import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.FutureAsk;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ListenerEpoch;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.spi.OnceKey;
import dev.casty.telemetry.MessageInfo;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Implements the sender's side of {@code send} and {@code ask}, for both local and remote receivers. */
public final class Sending {
    private Sending() {}

    /** Sends a message. If the sender is a durable actor, the message is held back until its changes are committed. */
    public static void tell(SenderSystem system, ActorEndpoint asked, Object message) {
        TransactionBlock.checkSend(asked, message);
        send(system, asked, observe(system, asked, message));
    }

    /** Reports a send to the listeners. Returns the element to enqueue: the message itself if it is not observed. */
    public static Object observe(SenderSystem system, ActorEndpoint receiver, Object message) {
        var observed = observe(system, MessageInfo.Kind.MESSAGE, receiver, message);
        return observed == null ? message : observed;
    }

    /** Reports a send or an ask to the listeners. Returns null if it is not observed. */
    public static @Nullable ObservedMessage observe(
            SenderSystem system, MessageInfo.Kind kind, ActorEndpoint receiver, Object message) {
        int epoch = ListenerEpoch.current();
        if (epoch == ListenerEpoch.NONE || (receiver instanceof ReceivingCell local && local.isUnobserved(epoch))) {
            return null;
        }
        var watch = system.listeners().messages();
        var observed = watch == null ? null : watch.sent(kind, receiver, message);
        if (observed == null && receiver instanceof ReceivingCell local && ListenerEpoch.isCacheable(epoch)) {
            local.markUnobserved(epoch);
        }
        return observed;
    }

    private static void send(SenderSystem system, ActorEndpoint asked, Object unmarked) {
        var element = ReadOnlyRule.beforeSend(system, asked, unmarked);
        var holder = EffectHolder.current();
        if (holder == null) {
            asked.deliver(element);
        } else {
            if (element instanceof FutureAsk ask) {
                ask.hold(true);
            }
            holder.hold(new HeldSend(asked, element));
        }
    }

    /** Releases an effect immediately or, within a durable actor's handler, once that actor's changes are committed. */
    public static void afterCommit(DeferredEffect effect) {
        var holder = EffectHolder.current();
        if (holder == null) {
            effect.release();
        } else {
            holder.hold(effect);
        }
    }

    /** Sends an ask and blocks until the reply arrives. A null timeout selects the system's default. */
    public static @Nullable Object ask(
            SenderSystem system, ActorEndpoint asked, Object message, @Nullable Duration timeout) {
        TransactionBlock.checkSend(asked, message);
        var limit = resolveTimeout(system, timeout);
        if (message instanceof OnceKey.Request once) {
            return ask(system, new RetryingRequest(system, asked, once, limit), once.message(), limit);
        }
        var observed = observe(system, MessageInfo.Kind.ASK, asked, message);
        if (observed == null) {
            return await(new BlockingAsk(message, asked, system, limit), asked);
        }
        try {
            var reply = await(new BlockingAsk(observed, asked, system, limit), asked);
            observed.answered(reply, null);
            return reply;
        } catch (RuntimeException e) { // an AskException or a declared refusal
            observed.answered(null, e);
            throw e;
        }
    }

    /** Sends an ask without reporting it to the listeners, and blocks until the reply arrives. */
    public static @Nullable Object await(BlockingAsk ask, ActorEndpoint asked) {
        if (Runner.currentTask() instanceof ReceivingCell asker) {
            return asker.awaitReply(ask);
        }
        asked.deliver(ReadOnlyRule.beforeSend(ask.system(), asked, ask));
        return ask.await();
    }

    /** Sends an ask without blocking. A null timeout selects the system's default. */
    @SuppressWarnings("unchecked") // the reply has the type that the handler declares
    public static <T extends @Nullable Object> CompletableFuture<T> askAsync(
            SenderSystem system, ActorEndpoint asked, Object message, @Nullable Duration timeout) {
        TransactionBlock.checkSend(asked, message);
        var limit = resolveTimeout(system, timeout);
        if (message instanceof OnceKey.Request once) {
            return askAsync(system, new RetryingRequest(system, asked, once, limit), once.message(), limit);
        }
        var observed = observe(system, MessageInfo.Kind.ASK, asked, message);
        var ask = FutureAsk.of(observed == null ? message : observed, asked, system);
        ask.timeOutAfter(limit, system.scheduler());
        try {
            send(system, asked, ask);
        } catch (AskException refused) {
            ask.fail(() -> refused);
        }
        return (CompletableFuture<T>) ask.future();
    }

    private static Duration resolveTimeout(SenderSystem system, @Nullable Duration timeout) {
        if (timeout == null) {
            return system.askTimeout();
        }
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("the ask timeout must be positive, but was " + timeout);
        }
        return timeout;
    }

    /** A message or an ask from a durable actor, which is sent once that actor's changes are committed. */
    private record HeldSend(ActorEndpoint receiver, Object element) implements DeferredEffect {
        @Override
        public void release() {
            if (element instanceof FutureAsk ask) {
                ask.hold(false);
            }
            var observed = element instanceof Ask ask ? ask.observed() : element;
            if (observed instanceof ObservedMessage message) {
                message.markEnqueued();
            }
            try {
                receiver.deliver(element);
            } catch (MailboxFullException full) {
                // The sending handler has already returned, so the exception can't be thrown there.
                if (element instanceof Ask ask) {
                    ask.fail(() -> full);
                } else {
                    refuse("the mailbox was full when the sender's changes were committed", full);
                }
            }
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            if (element instanceof Ask ask) {
                ask.refuse(reason, cause);
            } else {
                receiver.deadLetter(element, reason + ": " + Descriptions.describe(cause));
            }
        }

        @Override
        public boolean mayReleaseEarly() {
            return !ReadOnlyRule.awaitsCommit(receiver);
        }

        @Override
        public boolean reachesDurableActor() {
            return receiver.isDurable() || receiver instanceof RetryingRequest;
        }

        @Override
        public DeferredEffect early() {
            return DeferredEffect.of(
                    () -> new HeldSend(receiver, ReadOnlyRule.beforeEarlyRelease(receiver, element)).releaseOrRefuse(),
                    this::refuse);
        }
    }
}
