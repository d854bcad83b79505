package dev.casty.runtime.actor.ask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.event.EventBus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Races between a reply and user operations on the future. */
@Timeout(600)
class FutureAskRaceTest {
    private static final int ROUNDS = 6_000;

    private final ExecutorService callbacks = Executors.newSingleThreadExecutor();
    private final EventBus events = new EventBus("system", System::nanoTime, Runnable::run);
    private final List<Object> deadLetters = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<Thread> callers = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();

    @AfterEach
    void shutdown() {
        callbacks.shutdownNow();
    }

    private FutureAsk ask() {
        return new FutureAsk("question", new FakeActor("/a"), new FakeSystem(events, callbacks));
    }

    // ---- chaining

    @Test
    void aCallbackNeverRunsOnTheReplyingThread() throws Exception {
        var completer = race(
                (future, round) -> {
                    switch (round % 4) {
                        case 0 -> future.thenAccept(reply -> called());
                        case 1 -> future.whenComplete((reply, failure) -> called());
                        case 2 ->
                            CompletableFuture.completedFuture("other")
                                    .thenAcceptBoth(future, (other, reply) -> called());
                        default -> future.copy().thenRun(this::called);
                    }
                },
                false);

        await().atMost(Duration.ofMinutes(1)).until(() -> calls.get() == ROUNDS);
        assertThat(callers).doesNotContain(completer);
        assertThat(deadLetters).isEmpty();
    }

    @Test
    void anInlineListenerIsNotifiedOnceDespiteConcurrentChaining() throws Exception {
        race((future, round) -> future.thenRun(() -> {}), true);

        await().atMost(Duration.ofMinutes(1)).until(() -> calls.get() >= ROUNDS);
        drainCallbacks();
        assertThat(calls).hasValue(ROUNDS);
        assertThat(deadLetters).isEmpty();
    }

    @Test
    void aReplyThatLosesToAManualCompletionBecomesADeadLetter() throws Exception {
        var usersOwn = new AtomicInteger();
        race(
                (future, round) -> {
                    if (future.complete("the user's")) {
                        usersOwn.incrementAndGet();
                    }
                },
                true);

        await().atMost(Duration.ofMinutes(1)).until(() -> calls.get() >= ROUNDS);
        drainCallbacks();
        assertThat(calls).hasValue(ROUNDS);
        assertThat(deadLetters).hasSize(usersOwn.get());
    }

    @Test
    void aReplyThatLosesToACancellationBecomesADeadLetter() throws Exception {
        var cancelled = new AtomicInteger();
        race(
                (future, round) -> {
                    if (future.cancel(false)) {
                        cancelled.incrementAndGet();
                    }
                    // Must work whichever side has won.
                    var _ = future.toCompletableFuture();
                },
                true);

        await().atMost(Duration.ofMinutes(1)).until(() -> calls.get() >= ROUNDS);
        drainCallbacks();
        assertThat(calls).hasValue(ROUNDS);
        assertThat(deadLetters).hasSize(cancelled.get());
    }

    @Test
    void aCallbackChainedDuringAConcurrentCancellationRuns() throws Exception {
        var futures = futures();
        var chainer = new FutureTask<@Nullable Void>(() ->
                futures.go((ask, round) -> ask.future().whenComplete((reply, failure) -> calls.incrementAndGet())));
        Thread.ofPlatform().start(chainer);

        futures.go((ask, round) -> ask.future().cancel(false));

        chainer.get(1, TimeUnit.MINUTES);
        await().atMost(Duration.ofMinutes(1)).until(() -> calls.get() == ROUNDS);
    }

    // ---- waiting

    @Test
    void joinAndGetReturnWheneverTheReplyComes() throws Exception {
        var futures = futures();
        var replier = new FutureTask<@Nullable Void>(() -> futures.go((ask, round) -> ask.complete(round)));
        Thread.ofPlatform().start(replier);

        var seen = new ArrayList<@Nullable Object>();
        futures.go((ask, round) -> seen.add(
                switch (round % 3) {
                    case 0 -> ask.future().join();
                    case 1 -> ask.future().get();
                    default -> ask.future().get(1, TimeUnit.MINUTES);
                }));

        replier.get(1, TimeUnit.MINUTES);
        assertThat(seen).hasSize(ROUNDS);
        for (int round = 0; round < ROUNDS; round++) {
            assertThat(seen.get(round)).isEqualTo(round);
        }
        assertThat(deadLetters).isEmpty();
    }

    @Test
    void severalThreadsThatWaitForOneReplyAllReturn() throws Exception {
        var ask = ask();
        var waiters = new ArrayList<FutureTask<@Nullable Object>>();
        for (int i = 0; i < 8; i++) {
            boolean joins = i % 2 == 0;
            waiters.add(waiting(() -> joins ? ask.future().join() : ask.future().get()));
        }

        ask.complete("reply");

        for (var waiter : waiters) {
            assertThat(waiter.get(1, TimeUnit.MINUTES)).isEqualTo("reply");
        }
    }

    @Test
    void aWaitingThreadIsWokenWithoutTheExecutor() throws Exception {
        var executed = new AtomicInteger();
        for (boolean joins : new boolean[] {true, false}) {
            var ask = new FutureAsk("question", new FakeActor("/a"), new FakeSystem(events, task -> {
                executed.incrementAndGet();
                task.run();
            }));
            var waiter =
                    waiting(() -> joins ? ask.future().join() : ask.future().get());

            ask.complete("reply");

            assertThat(waiter.get(1, TimeUnit.MINUTES)).isEqualTo("reply");
        }
        assertThat(executed).hasValue(0);
    }

    @Test
    void aWaitingThreadReturnsDespiteALaterCallback() throws Exception {
        var ask = ask();
        var waiter = waiting(() -> ask.future().join());
        ask.future().thenRun(this::called);

        ask.complete("reply");

        assertThat(waiter.get(1, TimeUnit.MINUTES)).isEqualTo("reply");
        await().atMost(Duration.ofMinutes(1)).until(() -> calls.get() == 1);
        assertThat(callers).doesNotContain(Thread.currentThread());
    }

    @Test
    void aWaitingThreadReturnsWhenTheFutureIsCompletedManually() throws Exception {
        var ask = ask();
        var waiter = waiting(() -> ask.future().join());

        ask.future().complete("the user's");

        assertThat(waiter.get(1, TimeUnit.MINUTES)).isEqualTo("the user's");
    }

    @Test
    void anInterruptEndsGetButNotJoin() throws Exception {
        var ask = ask();
        var getter = new FutureTask<@Nullable Object>(() -> ask.future().get());
        var getting = start(getter);
        var joiner = new FutureTask<@Nullable Object>(() -> ask.future().join());
        var joining = start(joiner);

        getting.interrupt();
        joining.interrupt();

        assertThatExceptionOfType(ExecutionException.class)
                .isThrownBy(() -> getter.get(1, TimeUnit.MINUTES))
                .withCauseInstanceOf(InterruptedException.class);
        assertThat(joiner.isDone()).isFalse();
        ask.complete("reply");
        assertThat(joiner.get(1, TimeUnit.MINUTES)).isEqualTo("reply");
    }

    private static FutureTask<@Nullable Object> waiting(Callable<@Nullable Object> wait) {
        var task = new FutureTask<>(wait);
        start(task);
        return task;
    }

    /** Starts a thread, and returns it once it is blocked. */
    private static Thread start(FutureTask<@Nullable Object> task) {
        var thread = Thread.ofPlatform().start(task);
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> thread.getState() == Thread.State.WAITING);
        return thread;
    }

    // ---- helpers

    private void called() {
        callers.addIfAbsent(Thread.currentThread());
        calls.incrementAndGet();
    }

    private void drainCallbacks() throws Exception {
        callbacks.submit(() -> {}).get(1, TimeUnit.MINUTES);
    }

    /** Replies on another thread while this thread uses the future. Returns the replying thread. */
    private Thread race(BiConsumer<CompletableFuture<@Nullable Object>, Integer> user, boolean continued)
            throws Exception {
        events.subscribe(SystemEvent.DeadLetter.class, letter -> deadLetters.add(letter.message()));
        var futures = futures();
        if (continued) {
            for (var ask : futures.asks) {
                FutureAsk.InlineListener counting = (reply, failure) -> calls.incrementAndGet();
                assertThat(((FutureAsk.Reply) ask.future()).continueWith(counting))
                        .isTrue();
            }
        }
        var replies = new FutureTask<@Nullable Void>(() -> futures.go((ask, round) -> ask.send("reply")));
        var replier = Thread.ofPlatform().start(replies);
        futures.go((ask, round) -> user.accept(ask.future(), round));
        replies.get(1, TimeUnit.MINUTES);
        return replier;
    }

    private Rounds futures() {
        var asks = new ArrayList<FutureAsk>();
        for (int i = 0; i < ROUNDS; i++) {
            asks.add(ask());
        }
        return new Rounds(asks, new CyclicBarrier(2));
    }

    /** One thread's action in a round. */
    private interface Move {
        void make(FutureAsk ask, int round) throws Exception;
    }

    private record Rounds(List<FutureAsk> asks, CyclicBarrier barrier) {
        @Nullable
        Void go(Move move) throws Exception {
            for (int round = 0; round < asks.size(); round++) {
                if (round % 16 == 0) {
                    together();
                }
                move.make(asks.get(round), round);
            }
            return null;
        }

        private void together() throws InterruptedException, BrokenBarrierException {
            try {
                barrier.await(1, TimeUnit.MINUTES);
            } catch (TimeoutException e) {
                throw new AssertionError("the other thread has failed", e);
            }
        }
    }
}
