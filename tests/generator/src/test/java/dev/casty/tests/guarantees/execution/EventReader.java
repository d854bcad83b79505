package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPositionException;
import dev.casty.tests.guarantees.trace.Observation.Ending;
import dev.casty.tests.guarantees.trace.Observation.EventRead;
import dev.casty.tests.guarantees.trace.Observation.Released;
import dev.casty.tests.guarantees.trace.Observation.StreamEnded;
import dev.casty.tests.guarantees.trace.Observation.Subscribed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** Follows a worker's events from the start, one at a time, and records what it gets. */
final class EventReader implements Flow.Subscriber<Emitted<? extends Client.Numbered>> {
    private final Recorder recorder;
    private final ActorSystem node;
    private final int id;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    private EventReader(Recorder recorder, ActorSystem node, int id) {
        this.recorder = recorder;
        this.node = node;
        this.id = id;
    }

    static EventReader follow(
            Recorder recorder,
            ActorSystem node,
            String name,
            Flow.Publisher<? extends Emitted<? extends Client.Numbered>> events) {
        var subscribed = new Subscribed(recorder.now(), name);
        recorder.add(subscribed);
        var reader = new EventReader(recorder, node, subscribed.id());
        events.subscribe(reader);
        return reader;
    }

    /** A reader whose node was killed gets no signal. */
    void endUnlessOn(List<ActorSystem> running) {
        if (!running.contains(node)) {
            end(Ending.UNAVAILABLE);
        }
    }

    private void end(Ending how) {
        recorder.add(new StreamEnded(recorder.now(), id, how));
    }

    @Override
    public void onSubscribe(Flow.Subscription started) {
        subscription.complete(started);
        started.request(1);
    }

    @Override
    public void onNext(Emitted<? extends Client.Numbered> item) {
        var event = item.event();
        var position = item.position();
        recorder.add(
                new EventRead(recorder.now(), id, event.attempt(), event.index(), position.text(), position.number()));
        recorder.add(new Released(recorder.now(), event.attempt()));
        subscription.join().request(1);
    }

    @Override
    public void onError(Throwable cause) {
        end(cause instanceof EventPositionException ? Ending.INVALID_POSITION : Ending.UNAVAILABLE);
    }

    @Override
    public void onComplete() {
        end(Ending.COMPLETED);
    }
}
