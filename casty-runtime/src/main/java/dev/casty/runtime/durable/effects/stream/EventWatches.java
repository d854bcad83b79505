package dev.casty.runtime.durable.effects.stream;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.durable.effects.stream.EventRequest.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds the requests that wait for the next event of this system's actors. Thread-safe.
 *
 * <p>A read opens a watch on the actor's path. The watch ends as soon as the actor's events may have changed: it emits or
 * is deleted here, or this node stops owning it. Ending a watch reveals nothing, because the reader then reads again, and
 * that reply waits for the commit. A watch doesn't refer to the actor, and so outlasts its passivation.
 */
public final class EventWatches implements ActorEndpoint {
    /** After this long a wait is answered, so that the watch of a reader that is gone can be removed. */
    static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** How soon the readers of an actor that has moved are sent on to its new node. */
    private static final long CLUSTER_SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Platform platform;
    private final @Nullable SystemHost host;
    private final Map<String, EventWatch> watches = new ConcurrentHashMap<>();

    private @Nullable Cancellable sweep;
    private boolean isClosed;

    private static final class EventWatch {
        final Wait request;
        final @Nullable Object ownership;
        final List<PendingAsk> waiting = new ArrayList<>(1);
        long sinceNanos;

        EventWatch(Wait request, @Nullable Object ownership, long sinceNanos) {
            this.request = request;
            this.ownership = ownership;
            this.sinceNanos = sinceNanos;
        }
    }

    EventWatches(Platform platform, @Nullable SystemHost host) {
        this.platform = platform;
        this.host = host;
    }

    /** Returns the request that waits for an actor's next event. Called in the actor's turn. */
    public synchronized Wait open(String path) {
        var watch = watches.get(path);
        if (watch == null) {
            // A simulation repeats its random numbers after a restart.
            long id = platform.random().nextLong() + platform.clock().nanoTime();
            watch = new EventWatch(
                    new Wait(path, id), ownership(path), platform.clock().nanoTime());
            watches.put(path, watch);
            scheduleSweep();
        }
        return watch.request;
    }

    /** Returns the executor for answers that may block. */
    Executor callbacks() {
        return platform.callbacks();
    }

    private @Nullable Object ownership(String path) {
        return host == null ? this : host.ownership(path);
    }

    /**
     * Tells the waiting readers of an actor to read again, and returns whether it may have any. Called in the actor's
     * turn, and cheap if there are none.
     */
    public boolean end(String path) {
        boolean isWatched = watches.containsKey(path);
        if (isWatched) {
            remove(path);
        }
        return isWatched;
    }

    /** Tells all waiting readers to read again, because another process may have added events. */
    public void endAll() {
        List.copyOf(watches.keySet()).forEach(this::remove);
    }

    private synchronized void remove(String path) {
        var watch = watches.remove(path);
        if (watch != null) {
            answer(watch, true);
        }
    }

    /** Another thread answers, because sending a reply to another node may block. */
    private void answer(EventWatch watch, boolean hasEnded) {
        var waiting = List.copyOf(watch.waiting);
        watch.waiting.clear();
        if (!waiting.isEmpty()) {
            platform.callbacks().execute(() -> waiting.forEach(each -> answer(each, hasEnded)));
        }
    }

    private static void answer(PendingAsk ask, boolean hasEnded) {
        if (!ask.isDone()) {
            ask.answer(hasEnded);
        }
    }

    /** Takes an ask with a {@link Wait}. */
    @Override
    public void deliver(Object element) {
        var ask = (PendingAsk) element;
        if (!tryHold(ask, (Wait) ask.message())) {
            answer(ask, true);
        }
    }

    private synchronized boolean tryHold(PendingAsk ask, Wait request) {
        var watch = watches.get(request.path());
        return watch != null && watch.request.equals(request) && !isClosed && watch.waiting.add(ask);
    }

    private void scheduleSweep() {
        if (sweep == null && !watches.isEmpty() && !isClosed) {
            sweep = platform.scheduler().schedule(host == null ? RENEWAL_NANOS : CLUSTER_SWEEP_NANOS, this::sweep);
        }
    }

    private synchronized void sweep() {
        sweep = null;
        long now = platform.clock().nanoTime();
        for (var watch : watches.values()) {
            var path = watch.request.path();
            boolean isDue = now - watch.sinceNanos >= RENEWAL_NANOS;
            if (watch.ownership == null || watch.ownership != ownership(path) || (isDue && watch.waiting.isEmpty())) {
                remove(path);
            } else if (isDue) {
                watch.sinceNanos = now;
                answer(watch, false);
            }
        }
        scheduleSweep();
    }

    synchronized void close() {
        isClosed = true;
        endAll();
        if (sweep != null) {
            sweep.cancel();
        }
    }

    @Override
    public String path() {
        return "/(event watches)";
    }

    /** Never called, because only asks are delivered here. */
    @Override
    public void deadLetter(Object message, String reason) {}
}
