package dev.casty.runtime.cell;

import dev.casty.AskException;
import dev.casty.runtime.ask.BlockingAsk;
import dev.casty.runtime.ask.FutureAsk;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.durable.EffectHolder;
import dev.casty.runtime.host.Effect;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.telemetry.Attention;
import dev.casty.runtime.telemetry.ObservedMessage;
import dev.casty.telemetry.MessageInfo;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** How anybody tells and asks anybody: the sender's side, the same for actors of this system and for those elsewhere. */
public final class Asking {
    private Asking() {}

    /** Sends a message; of a durable actor, once what it has changed is safe. */
    public static void tell(Environment environment, Participant asked, Object message) {
        send(asked, observe(environment, asked, message));
    }

    /** Tells that a message is sent. What is to travel in its place; the message itself if nobody listens. */
    static Object observe(Environment environment, Participant receiver, Object message) {
        var observed = observe(environment, MessageInfo.Kind.MESSAGE, receiver, message);
        return observed == null ? message : observed;
    }

    private static @Nullable ObservedMessage observe(
            Environment environment, MessageInfo.Kind kind, Participant receiver, Object message) {
        int attention = Attention.now();
        if (attention == Attention.NONE || receiver instanceof ReceivingCell local && local.isOverlooked(attention)) {
            return null;
        }
        var watch = environment.listeners().messages();
        var observed = watch == null ? null : watch.sent(kind, receiver, message);
        if (observed == null && receiver instanceof ReceivingCell local && Attention.mayBeNoted(attention)) {
            local.overlook(attention);
        }
        return observed;
    }

    private static void send(Participant asked, Object element) {
        var holder = EffectHolder.current();
        if (holder == null) {
            asked.deliver(element);
        } else {
            if (element instanceof FutureAsk ask) {
                ask.hold(true);
            }
            holder.hold(new Delivery(asked, element));
        }
    }

    /** Lets something happen; of a durable actor's handler, once what it has changed is safe. */
    public static void whenSafe(Effect effect) {
        var holder = EffectHolder.current();
        if (holder == null) {
            effect.release();
        } else {
            holder.hold(effect);
        }
    }

    /** Asks and waits; a time-out of null is the system's. */
    public static @Nullable Object ask(
            Environment environment, Participant asked, Object message, @Nullable Duration timeout) {
        var limit = limit(environment, timeout);
        var observed = observe(environment, MessageInfo.Kind.ASK, asked, message);
        if (observed == null) {
            return await(new BlockingAsk(message, asked, environment, limit), asked);
        }
        try {
            var reply = await(new BlockingAsk(observed, asked, environment, limit), asked);
            observed.answered(reply, null);
            return reply;
        } catch (AskException e) {
            observed.answered(null, e);
            throw e;
        }
    }

    private static @Nullable Object await(BlockingAsk ask, Participant asked) {
        if (Runner.currentTask() instanceof ScheduledCell asker) {
            return asker.waitIn(ask, asked);
        }
        asked.deliver(ask);
        return ask.await();
    }

    /** Asks and doesn't wait; a time-out of null is the system's. */
    @SuppressWarnings("unchecked") // the reply is what the handler declares
    public static <T extends @Nullable Object> CompletableFuture<T> askAsync(
            Environment environment, Participant asked, Object message, @Nullable Duration timeout) {
        var limit = limit(environment, timeout);
        var observed = observe(environment, MessageInfo.Kind.ASK, asked, message);
        var ask = new FutureAsk(observed == null ? message : observed, asked, environment);
        ask.timeOutAfter(limit, environment.scheduler());
        try {
            send(asked, ask);
        } catch (AskException refused) {
            ask.fail(() -> refused);
        }
        return (CompletableFuture<T>) ask.future();
    }

    private static Duration limit(Environment environment, @Nullable Duration timeout) {
        if (timeout == null) {
            return environment.askTimeout();
        }
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("an ask's time-out is longer than zero, not " + timeout);
        }
        return timeout;
    }
}
