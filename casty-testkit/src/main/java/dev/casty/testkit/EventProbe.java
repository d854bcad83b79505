package dev.casty.testkit;

import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.testkit.scheduler.SimulationScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber to an actor's events, with the assertions of an {@link Inbox} and those for the end of the stream. It
 * has unlimited demand, and waits in virtual time. Create one with {@link Simulation#follow} or
 * {@link ClusterSimulation#follow}.
 *
 * @param <E> the type of the events
 * @since 0.1.0
 */
public final class EventProbe<E> extends Inbox<E> {
    /** Longer than a failover, and than a stream waits for a stopped actor. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

    private final List<EventPosition> positions = new ArrayList<>();

    private Flow.@Nullable Subscription subscription;
    private boolean hasEnded;
    private @Nullable Throwable failure;

    private EventProbe(SimulationScheduler scheduler) {
        super(scheduler);
    }

    static <E> EventProbe<E> subscribe(SimulationScheduler scheduler, Flow.Publisher<Emitted<E>> events) {
        var probe = new EventProbe<E>(scheduler);
        Objects.requireNonNull(events, "events").subscribe(probe.new Receiver());
        return probe;
    }

    /** Returns the positions of the {@linkplain #received() received events}, in order. */
    public List<EventPosition> positions() {
        return List.copyOf(positions);
    }

    /**
     * Waits up to 30 s for the stream to complete.
     *
     * @throws AssertionError if it stays open or fails, or if an event hasn't been consumed
     */
    public void expectCompletion() {
        awaitEnd("completion");
        if (failure != null) {
            throw new AssertionError("the event probe expected completion, but got " + failure, failure);
        }
    }

    /**
     * Waits up to 30 s for the stream to fail, and returns the exception.
     *
     * @throws AssertionError if it stays open, completes or fails differently, or if an event hasn't been consumed
     */
    public <T extends Throwable> T expectError(Class<T> type) {
        var expected = "a " + type.getSimpleName();
        awaitEnd(expected);
        if (!type.isInstance(failure)) {
            throw new AssertionError(
                    "the event probe expected " + expected + ", but got " + (failure == null ? "completion" : failure),
                    failure);
        }
        return type.cast(failure);
    }

    private void awaitEnd(String expected) {
        boolean isInTime = scheduler.await(END_TIMEOUT, () -> hasEnded);
        expectNothing(Duration.ZERO);
        if (!isInTime) {
            throw new AssertionError("the event probe expected " + expected + ", but the stream is still open after "
                    + END_TIMEOUT.toSeconds() + " s of virtual time");
        }
    }

    /** Cancels the subscription. */
    public void cancel() {
        if (subscription != null) {
            subscription.cancel();
        }
    }

    @Override
    String name() {
        if (!hasEnded) {
            return "the event probe";
        }
        return "the event probe, whose stream has " + (failure == null ? "completed," : "failed with " + failure + ",");
    }

    private final class Receiver implements Flow.Subscriber<Emitted<E>> {
        @Override
        public void onSubscribe(Flow.Subscription started) {
            subscription = started;
            started.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Emitted<E> item) {
            positions.add(item.position());
            add(item.event());
        }

        @Override
        public void onError(Throwable cause) {
            failure = cause;
            onComplete();
        }

        @Override
        public void onComplete() {
            hasEnded = true;
            scheduler.wakeDriver();
        }
    }
}
