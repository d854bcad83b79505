package dev.casty.runtime.actor.jfr;

import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import org.jspecify.annotations.Nullable;

/**
 * A message listener that emits the JFR events for handlers and asks. It is registered only while a recording enables
 * one of them.
 */
final class HandlerRecorder implements MessageListener {
    @Override
    public Object begun(MessageInfo message, @Nullable Object context) {
        var event = new HandlerEvent();
        event.begin();
        return event;
    }

    @Override
    public void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {
        end(running, message, failure);
    }

    @Override
    public @Nullable Object sent(MessageInfo message) {
        if (message.kind() != MessageInfo.Kind.ASK) {
            return null;
        }
        var event = new AskEvent();
        event.begin();
        return event;
    }

    @Override
    public void answered(MessageInfo ask, @Nullable Object context, long nanos, @Nullable Throwable failure) {
        end(context, ask, failure);
    }

    private static void end(@Nullable Object begun, MessageInfo message, @Nullable Throwable failure) {
        if (begun instanceof MessageEvent event) {
            event.end();
            if (event.shouldCommit()) {
                event.actor = message.receiver().path();
                event.message = message.name();
                event.failure = failure == null ? null : failure.getClass().getName();
                event.commit();
            }
        }
    }
}
