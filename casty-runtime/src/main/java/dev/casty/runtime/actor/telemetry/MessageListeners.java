package dev.casty.runtime.actor.telemetry;

import dev.casty.runtime.time.Clock;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the registered message listeners, which notifies them of each stage of a message. It never
 * throws.
 */
public final class MessageListeners {
    private final MessageListener[] listeners;
    private final Clock clock;
    private final ListenerErrorLog errorLog;
    /** Null if every message is reported. */
    private final @Nullable MessageSampler sampler;

    MessageListeners(
            MessageListener[] listeners, Clock clock, ListenerErrorLog errorLog, @Nullable MessageSampler sampler) {
        this.listeners = listeners;
        this.clock = clock;
        this.errorLog = errorLog;
        this.sampler = sampler;
    }

    static MessageListeners none(Clock clock) {
        return new MessageListeners(new MessageListener[0], clock, new ListenerErrorLog(), null);
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    boolean isSampled() {
        return sampler != null;
    }

    /** Stops the sampler. */
    void stopSampling() {
        if (sampler != null) {
            sampler.stop();
        }
    }

    /** Reports a send. Returns the wrapper to deliver in place of the message, or null if it is not sampled. */
    public @Nullable ObservedMessage sent(MessageInfo.Kind kind, ActorInfo receiver, Object message) {
        if (sampler != null && !sampler.take(receiver.actorClass())) {
            return null;
        }
        var observed = new ObservedMessage(this, kind, receiver, message);
        if (listeners.length == 1) {
            observed.context(sent(listeners[0], observed));
        } else {
            var contexts = new @Nullable Object[listeners.length];
            for (int i = 0; i < listeners.length; i++) {
                contexts[i] = sent(listeners[i], observed);
            }
            observed.context(contexts);
        }
        return observed;
    }

    private @Nullable Object sent(MessageListener listener, ObservedMessage message) {
        try {
            return listener.sent(message);
        } catch (Throwable e) {
            errorLog.add(listener, e);
            return null;
        }
    }

    /**
     * Restores the listeners' contexts from the headers of a remote message. Returns the wrapper to deliver in place of
     * the message, or null if the message is not sampled.
     */
    public @Nullable ObservedMessage arrived(
            MessageInfo.Kind kind, ActorInfo receiver, Object message, Map<String, String> headers) {
        if (sampler != null && !sampler.take(receiver.actorClass())) {
            return null;
        }
        var observed = new ObservedMessage(this, kind, receiver, message);
        var contexts = new @Nullable Object[listeners.length];
        for (int i = 0; i < listeners.length; i++) {
            try {
                contexts[i] = headers.isEmpty() ? null : listeners[i].read(headers);
            } catch (Throwable e) {
                errorLog.add(listeners[i], e);
            }
        }
        observed.context(listeners.length == 1 ? contexts[0] : contexts);
        return observed;
    }

    /** Serializes the contexts of all listeners as headers. */
    Map<String, String> headers(@Nullable Object context) {
        if (context == null) {
            return Map.of();
        }
        var headers = new PropagationHeaders();
        for (int i = 0; i < listeners.length; i++) {
            var own = partOf(context, i);
            try {
                headers.add(own == null ? Map.of() : listeners[i].write(own));
            } catch (Throwable e) {
                errorLog.add(listeners[i], e);
            }
        }
        return headers.all();
    }

    @Nullable
    Object begun(ObservedMessage message, @Nullable Object context) {
        if (listeners.length == 1) {
            return begun(listeners[0], message, context);
        }
        var running = new @Nullable Object[listeners.length];
        for (int i = 0; i < listeners.length; i++) {
            running[i] = begun(listeners[i], message, partOf(context, i));
        }
        return running;
    }

    private @Nullable Object begun(MessageListener listener, ObservedMessage message, @Nullable Object context) {
        try {
            return listener.begun(message, context);
        } catch (Throwable e) {
            errorLog.add(listener, e);
            return null;
        }
    }

    /** Notifies in reverse order, so that listeners unwind their thread-bound state correctly. */
    void ended(ObservedMessage message, @Nullable Object running, @Nullable Throwable failure) {
        for (int i = listeners.length - 1; i >= 0; i--) {
            try {
                listeners[i].ended(message, partOf(running, i), failure);
            } catch (Throwable e) {
                errorLog.add(listeners[i], e);
            }
        }
    }

    void refused(ObservedMessage ask, @Nullable Object running, Throwable cause) {
        for (int i = 0; i < listeners.length; i++) {
            try {
                listeners[i].refused(ask, partOf(running, i), cause);
            } catch (Throwable e) {
                errorLog.add(listeners[i], e);
            }
        }
    }

    void answered(ObservedMessage ask, @Nullable Object context, long nanos, @Nullable Throwable failure) {
        for (int i = 0; i < listeners.length; i++) {
            try {
                listeners[i].answered(ask, partOf(context, i), nanos, failure);
            } catch (Throwable e) {
                errorLog.add(listeners[i], e);
            }
        }
    }

    /** Returns one listener's element of a combined context. A sole listener's context is not wrapped. */
    private @Nullable Object partOf(@Nullable Object all, int listener) {
        return listeners.length == 1 ? all : all instanceof Object[] each ? each[listener] : null;
    }
}
