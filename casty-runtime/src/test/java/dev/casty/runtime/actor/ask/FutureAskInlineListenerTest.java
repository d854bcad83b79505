package dev.casty.runtime.actor.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorStoppedException;
import dev.casty.AskTimeoutException;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.manual.ManualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An inline listener of an ask is notified exactly once, whatever the outcome. */
class FutureAskInlineListenerTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ManualTime time = new ManualTime();
    private final EventBus events = new EventBus("system", time, Runnable::run);
    private final ArrayDeque<Runnable> callbacks = new ArrayDeque<>();
    private final FutureAsk ask =
            new FutureAsk("question", new FakeActor("/a"), new FakeSystem(events, callbacks::add));
    private final FutureAsk.Reply future = (FutureAsk.Reply) ask.future();
    private final List<Object> deadLetters = new ArrayList<>();
    private final RecordingListener listener = new RecordingListener();

    private static final class RecordingListener implements FutureAsk.InlineListener {
        private final List<Object> replies = new ArrayList<>();
        private final List<Throwable> failures = new ArrayList<>();

        @Override
        public void onOutcome(@Nullable Object reply, @Nullable Throwable failure) {
            if (failure == null) {
                replies.add(String.valueOf(reply));
            } else {
                failures.add(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            }
        }
    }

    @BeforeEach
    void begin() {
        events.subscribe(SystemEvent.DeadLetter.class, letter -> deadLetters.add(letter.message()));
        ask.timeOutAfter(SECOND, time);
        assertThat(future.continueWith(listener)).isTrue();
    }

    @Test
    void aReplyIsReportedWithoutTheExecutor() {
        ask.complete("reply");

        assertOnlyReply("reply");
        assertThat(callbacks).isEmpty();
        assertThat(future).isCompletedWithValue("reply");
    }

    @Test
    void nullIsAReply() {
        ask.complete(null);

        assertOnlyReply("null");
    }

    @Test
    void aFailureIsReportedWithoutTheExecutor() {
        ask.fail(() -> new ActorStoppedException("stopped", null));

        assertOnlyFailure(ActorStoppedException.class);
        assertThat(callbacks).isEmpty();
        assertThat(future).isCompletedExceptionally();
    }

    @Test
    void aTimeoutIsReported() {
        time.advance(SECOND);
        runCallbacks();

        assertOnlyFailure(AskTimeoutException.class);
        ask.complete("late");
        runCallbacks();
        assertOnlyFailure(AskTimeoutException.class);
    }

    @Test
    void aSecondListenerIsRejectedAndTheFirstIsStillNotified() {
        var second = new RecordingListener();

        assertThat(future.continueWith(second)).isFalse();

        ask.complete("reply");
        assertOnlyReply("reply");
        assertThat(second.replies).isEmpty();
    }

    @Test
    void aListenerIsRejectedAfterTheOutcome() {
        ask.complete("reply");

        assertThat(future.continueWith(new RecordingListener())).isFalse();
    }

    @Test
    void aListenerIsRejectedBetweenTheTimeoutAndItsCompletion() {
        time.advance(SECOND);
        assertThat(future.isDone()).isFalse();

        assertThat(future.continueWith(new RecordingListener())).isFalse();
    }

    @Test
    void aListenerIsRejectedIfThereIsACallback() {
        var other = new FutureAsk("question", new FakeActor("/a"), new FakeSystem(events, callbacks::add));
        var _ = other.future().thenApply(reply -> reply);

        assertThat(((FutureAsk.Reply) other.future()).continueWith(new RecordingListener()))
                .isFalse();
    }

    // ---- user code also holds the future

    @Test
    void aLaterCallbackMovesBothNotificationsToTheExecutor() {
        var seen = new ArrayList<Object>();
        future.thenAccept(seen::add);

        ask.complete("reply");
        assertThat(seen).isEmpty();
        assertThat(listener.replies).isEmpty();
        runCallbacks();

        assertOnlyReply("reply");
        assertThat(seen).containsExactly("reply");
    }

    @Test
    void aFailureIsReportedOnceDespiteALaterCallback() {
        var _ = future.copy();

        ask.fail(() -> new ActorStoppedException("stopped", null));
        runCallbacks();

        assertOnlyFailure(ActorStoppedException.class);
    }

    @Test
    void chainingAfterTheReplyDoesNotNotifyAgain() {
        ask.complete("reply");

        future.thenRun(() -> {});

        assertOnlyReply("reply");
        assertThat(deadLetters).isEmpty();
    }

    @Test
    void completingTheFutureNotifiesTheListener() {
        assertThat(future.complete("the user's")).isTrue();

        assertOnlyReply("the user's");
        replyIsADeadLetter();
        assertOnlyReply("the user's");
    }

    @Test
    void failingTheFutureNotifiesTheListener() {
        assertThat(future.completeExceptionally(new IllegalStateException("the user's")))
                .isTrue();

        assertOnlyFailure(IllegalStateException.class);
        replyIsADeadLetter();
        assertOnlyFailure(IllegalStateException.class);
    }

    @Test
    void completeAsyncNotifiesTheListener() {
        future.completeAsync(() -> "the user's", Runnable::run);

        assertOnlyReply("the user's");
        replyIsADeadLetter();
        assertOnlyReply("the user's");
    }

    @Test
    void cancellingTheFutureNotifiesTheListener() {
        assertThat(future.cancel(true)).isTrue();

        assertOnlyFailure(CancellationException.class);
        replyIsADeadLetter();
        assertOnlyFailure(CancellationException.class);
    }

    @Test
    void obtrudingAValueNotifiesTheListener() {
        future.obtrudeValue("the user's");

        assertOnlyReply("the user's");
        replyIsADeadLetter();
        assertOnlyReply("the user's");
    }

    @Test
    void obtrudingAnExceptionNotifiesTheListener() {
        future.obtrudeException(new IllegalStateException("the user's"));

        assertOnlyFailure(IllegalStateException.class);
        replyIsADeadLetter();
        assertOnlyFailure(IllegalStateException.class);
    }

    @Test
    void obtrudingAfterTheReplyDoesNotNotifyAgain() {
        ask.complete("reply");

        future.obtrudeValue("the user's");
        future.obtrudeException(new IllegalStateException("the user's"));

        assertOnlyReply("reply");
        assertThat(deadLetters).isEmpty();
    }

    private void replyIsADeadLetter() {
        ask.send("the actor's");
        runCallbacks();
        assertThat(deadLetters).containsExactly("the actor's");
    }

    private void assertOnlyReply(String reply) {
        assertThat(listener.replies).containsExactly(reply);
        assertThat(listener.failures).isEmpty();
    }

    private void assertOnlyFailure(Class<? extends Throwable> failure) {
        assertThat(listener.failures).hasSize(1).first().isInstanceOf(failure);
        assertThat(listener.replies).isEmpty();
    }

    private void runCallbacks() {
        while (!callbacks.isEmpty()) {
            callbacks.remove().run();
        }
    }
}
