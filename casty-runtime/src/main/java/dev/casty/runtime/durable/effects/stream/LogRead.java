package dev.casty.runtime.durable.effects.stream;

import dev.casty.ActorFailedException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.parts.EventWindow;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.durable.parts.LoggedEvents;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Answers a read from the event log, once the events are durable. That happens on another thread, so the actor doesn't
 * wait for it. If the log is unavailable, the reader's feed retries.
 *
 * @param window a copy of the actor's window, which has placeholders
 */
record LogRead(
        Ask ask,
        LogPosition after,
        EventWindow window,
        int keep,
        EventRequest.Wait renewal,
        @Nullable StoredCopies copies,
        Executor executor)
        implements DeferredEffect {
    @Override
    public void release() {
        executor.execute(this::answer);
    }

    private void answer() {
        EventWindow restored;
        try {
            restored = LoggedEvents.restore(window, LoggedEvents.sourceOf(renewal.path(), copies));
        } catch (RuntimeException e) {
            ask.fail(() -> new ActorFailedException("the logged events of " + renewal.path() + " can't be read", e));
            return;
        }
        ask.answer(EventPage.of(restored, restored, after, keep, renewal));
    }

    @Override
    public void refuse(String reason, Throwable cause) {
        ask.refuse(reason, cause);
    }

    @Override
    public boolean isReply() {
        return true;
    }
}
