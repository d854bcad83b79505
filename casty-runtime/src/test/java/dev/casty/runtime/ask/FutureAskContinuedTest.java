package dev.casty.runtime.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorStoppedException;
import dev.casty.AskTimeoutException;
import dev.casty.SystemEvent;
import dev.casty.runtime.event.EventBus;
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
class FutureAskContinuedTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ManualTime time = new ManualTime();
    private final EventBus events = new EventBus("system", time, Runnable::run);
    private final ArrayDeque<Runnable> callbacks = new ArrayDeque<>();
    private final FutureAsk ask =
            new FutureAsk("question", new FakeActor("/a"), new FakeSystem(events, callbacks::add));
    private final FutureAsk.Reply future = (FutureAsk.Reply) ask.future();
    private final List<Object> deadLetters = new ArrayList<>();
    private final Told told = new Told();

    private static final class Told implements FutureAsk.Continued {
        private final List<Object> replies = new ArrayList<>();
        private final List<Throwable> failures = new ArrayList<>();

        @Override
        public void goOn(@Nullable Object reply, @Nullable Throwable failure) {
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
        assertThat(future.continueWith(told)).isTrue();
    }

    @Test
    void aReplyIsReportedWithoutTheExecutor() {
        ask.complete("reply");

        onlyToldOf("reply");
        assertThat(callbacks).isEmpty();
        assertThat(future).isCompletedWithValue("reply");
    }

    @Test
    void nullIsAReply() {
        ask.complete(null);

        onlyToldOf("null");
    }

    @Test
    void aFailureIsReportedWithoutTheExecutor() {
        ask.fail(() -> new ActorStoppedException("stopped", null));

        onlyToldOfA(ActorStoppedException.class);
        assertThat(callbacks).isEmpty();
        assertThat(future).isCompletedExceptionally();
    }

    @Test
    void aTimeoutIsReported() {
        time.advance(SECOND);
        runCallbacks();

        onlyToldOfA(AskTimeoutException.class);
        ask.complete("late");
        runCallbacks();
        onlyToldOfA(AskTimeoutException.class);
    }

    @Test
    void aSecondListenerIsRejectedAndTheFirstIsStillNotified() {
        var second = new Told();

        assertThat(future.continueWith(second)).isFalse();

        ask.complete("reply");
        onlyToldOf("reply");
        assertThat(second.replies).isEmpty();
    }

    @Test
    void aListenerIsRejectedAfterTheOutcome() {
        ask.complete("reply");

        assertThat(future.continueWith(new Told())).isFalse();
    }

    @Test
    void aListenerIsRejectedBetweenTheTimeoutAndItsCompletion() {
        time.advance(SECOND);
        assertThat(future.isDone()).isFalse();

        assertThat(future.continueWith(new Told())).isFalse();
    }

    @Test
    void aListenerIsRejectedIfThereIsACallback() {
        var other = new FutureAsk("question", new FakeActor("/a"), new FakeSystem(events, callbacks::add));
        var unused = other.future().thenApply(reply -> reply);

        assertThat(((FutureAsk.Reply) other.future()).continueWith(new Told())).isFalse();
    }

    // ---- user code also holds the future

    @Test
    void aLaterCallbackMovesBothNotificationsToTheExecutor() {
        var seen = new ArrayList<Object>();
        future.thenAccept(seen::add);

        ask.complete("reply");
        assertThat(seen).isEmpty();
        assertThat(told.replies).isEmpty();
        runCallbacks();

        onlyToldOf("reply");
        assertThat(seen).containsExactly("reply");
    }

    @Test
    void aFailureIsReportedOnceDespiteALaterCallback() {
        var unused = future.copy();

        ask.fail(() -> new ActorStoppedException("stopped", null));
        runCallbacks();

        onlyToldOfA(ActorStoppedException.class);
    }

    @Test
    void chainingAfterTheReplyDoesNotNotifyAgain() {
        ask.complete("reply");

        future.thenRun(() -> {});

        onlyToldOf("reply");
        assertThat(deadLetters).isEmpty();
    }

    @Test
    void completingTheFutureNotifiesTheListener() {
        assertThat(future.complete("the user's")).isTrue();

        onlyToldOf("the user's");
        replyIsADeadLetter();
        onlyToldOf("the user's");
    }

    @Test
    void failingTheFutureNotifiesTheListener() {
        assertThat(future.completeExceptionally(new IllegalStateException("the user's")))
                .isTrue();

        onlyToldOfA(IllegalStateException.class);
        replyIsADeadLetter();
        onlyToldOfA(IllegalStateException.class);
    }

    @Test
    void completeAsyncNotifiesTheListener() {
        future.completeAsync(() -> "the user's", Runnable::run);

        onlyToldOf("the user's");
        replyIsADeadLetter();
        onlyToldOf("the user's");
    }

    @Test
    void cancellingTheFutureNotifiesTheListener() {
        assertThat(future.cancel(true)).isTrue();

        onlyToldOfA(CancellationException.class);
        replyIsADeadLetter();
        onlyToldOfA(CancellationException.class);
    }

    @Test
    void obtrudingAValueNotifiesTheListener() {
        future.obtrudeValue("the user's");

        onlyToldOf("the user's");
        replyIsADeadLetter();
        onlyToldOf("the user's");
    }

    @Test
    void obtrudingAnExceptionNotifiesTheListener() {
        future.obtrudeException(new IllegalStateException("the user's"));

        onlyToldOfA(IllegalStateException.class);
        replyIsADeadLetter();
        onlyToldOfA(IllegalStateException.class);
    }

    @Test
    void obtrudingAfterTheReplyDoesNotNotifyAgain() {
        ask.complete("reply");

        future.obtrudeValue("the user's");
        future.obtrudeException(new IllegalStateException("the user's"));

        onlyToldOf("reply");
        assertThat(deadLetters).isEmpty();
    }

    private void replyIsADeadLetter() {
        ask.send("the actor's");
        runCallbacks();
        assertThat(deadLetters).containsExactly("the actor's");
    }

    private void onlyToldOf(String reply) {
        assertThat(told.replies).containsExactly(reply);
        assertThat(told.failures).isEmpty();
    }

    private void onlyToldOfA(Class<? extends Throwable> failure) {
        assertThat(told.failures).hasSize(1).first().isInstanceOf(failure);
        assertThat(told.replies).isEmpty();
    }

    private void runCallbacks() {
        while (!callbacks.isEmpty()) {
            callbacks.remove().run();
        }
    }
}
