package dev.casty.runtime.durable.effects.stream;

import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.Cancellable;
import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.EffectCounters.Count;
import dev.casty.runtime.durable.parts.LogPosition;
import dev.casty.runtime.time.ExponentialBackoff;
import dev.casty.spi.ActorType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches one actor's events for all of its readers in this system. Thread-safe.
 *
 * <p>The readers take their events from one {@link EventMirror}, each at its own pace. The feed sends a request only for
 * a reader whose next event is missing there, and has at most one read and one wait outstanding. A failed request is
 * retried with backoff, which is all that a failover needs.
 */
final class EventFeed {
    private static final long MIN_BACKOFF_MILLIS = 20;
    private static final long MAX_BACKOFF_MILLIS = 1_000;

    /** An actor that stays stopped for this long is not just being restarted or moved. */
    private static final long MAX_STOPPED_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** A reader that leaves an event waiting for this long is slow, and gets only the events that the actor stores. */
    private static final long MAX_STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final FeedContext context;
    private final ActorType<?, ?> type;
    private final Consumer<EventFeed> onUnused;
    private final Set<Reader> readers = new LinkedHashSet<>();

    /** The readers whose next event is missing. */
    private final Set<Reader> blocked = new LinkedHashSet<>();

    private ActorEndpoint emitter;
    private @Nullable EventMirror mirror;
    private @Nullable Throwable failure;
    private boolean isClosed;

    private @Nullable FeedAsk read;
    private long readsSent;

    /** The number of the read that brought the mirror's latest page. */
    private long latestRead;

    /** The page that left the mirror caught up, until its watch ends. */
    private @Nullable EventPage caughtUp;

    private @Nullable FeedAsk wait;

    private @Nullable Cancellable retry;
    private final ExponentialBackoff backoff = ExponentialBackoff.ofMillis(MIN_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS);
    private long warnAtNanos;

    /** The total backoff since the actor was first reported as stopped. */
    private long stoppedNanos;

    EventFeed(FeedContext context, ActorEndpoint emitter, ActorType<?, ?> type, Consumer<EventFeed> onUnused) {
        this.context = context;
        this.emitter = emitter;
        this.type = type;
        this.onUnused = onUnused;
    }

    /** One subscriber's position in the feed. */
    final class Reader {
        private final Runnable wake;
        private final long joinedAfterRead = readsSent;
        private LogPosition position;
        /** Whether the reader has reached the end of the mirror, and has not been slow since. */
        private boolean isKeepingUp;

        private boolean isStalled;
        private long stalledSinceNanos;

        private Reader(LogPosition position, Runnable wake) {
            this.position = position;
            this.wake = wake;
        }

        /**
         * Returns the next step. If that is {@link Step.Missing}, the reader is woken when it should try again.
         *
         * @param takesEvent whether the reader moves past the event that is returned
         */
        Step next(boolean takesEvent) {
            return EventFeed.this.next(this, takesEvent);
        }

        private boolean mayUseBacklog() {
            isKeepingUp &= !isStalled || context.nanoTime() - stalledSinceNanos < MAX_STALL_NANOS;
            return isKeepingUp;
        }

        private void noteDemand(boolean isEnough) {
            if (!isEnough && !isStalled) {
                stalledSinceNanos = context.nanoTime();
            }
            isStalled = !isEnough;
        }

        boolean isFailed() {
            synchronized (EventFeed.this) {
                return failure != null;
            }
        }

        void leave() {
            if (remove(this)) {
                onUnused.accept(EventFeed.this);
            }
        }
    }

    /**
     * Adds a reader, or returns null if this feed takes no more.
     *
     * @param wake must only schedule a task
     */
    synchronized @Nullable Reader join(ActorEndpoint newest, LogPosition after, Runnable wake) {
        if (isClosed) {
            return null;
        }
        emitter = newest;
        var reader = new Reader(after, wake);
        readers.add(reader);
        context.events().count(type.actorClass(), Count.EVENT_READERS, 1);
        return reader;
    }

    private synchronized boolean remove(Reader reader) {
        blocked.remove(reader);
        if (!readers.remove(reader)) {
            return false;
        }
        context.events().count(type.actorClass(), Count.EVENT_READERS, -1);
        boolean wasLast = readers.isEmpty();
        if (wasLast) {
            close();
        }
        return wasLast;
    }

    private synchronized Step next(Reader reader, boolean takesEvent) {
        if (failure != null) {
            return new Step.Failed(failure);
        }
        Step step = Step.Missing.CURRENT_EXTENT;
        if (mirror != null) {
            boolean isFresh = latestRead > reader.joinedAfterRead;
            reader.position = isFresh ? mirror.pin(reader.position) : reader.position;
            step = reader.mayUseBacklog()
                    ? mirror.after(reader.position, isFresh)
                    : mirror.afterStored(reader.position, isFresh);
            reader.isKeepingUp |= step == Step.Missing.NEWER_EVENTS;
            reader.noteDemand(takesEvent || !(step instanceof Step.Next));
        }
        if (step instanceof Step.Next next && takesEvent) {
            reader.position = next.position();
        } else if (step instanceof Step.Missing missing && !isClosed) {
            blocked.add(reader);
            request(missing, reader.position);
        }
        return step;
    }

    // ---- requests

    private void request(Step.Missing missing, LogPosition position) {
        var page = caughtUp;
        if (read != null || retry != null) {
            return; // either ends by waking the blocked readers
        } else if (missing != Step.Missing.NEWER_EVENTS || page == null) {
            var after =
                    missing == Step.Missing.OLDER_EVENTS ? LogPosition.START : mirror == null ? position : mirror.end();
            readsSent++;
            var request = new EventRequest.Read(after, stoppedNanos > 0);
            read = new FeedAsk(request, emitter, context, this::onRead).send();
        } else if (wait == null || !wait.message().equals(page.renewal())) {
            cancelWait();
            wait = new FeedAsk(page.renewal(), page.isLocal() ? context.watches() : emitter, context, this::onWait)
                    .send();
        }
    }

    private synchronized void onRead(FeedAsk ask, @Nullable Object reply, @Nullable AskException cause) {
        if (isClosed) {
            return;
        }
        read = null;
        if (reply instanceof EventPage page) {
            if (mirror == null) {
                mirror = new EventMirror(page);
            } else {
                mirror.add(page);
            }
            latestRead = readsSent;
            caughtUp = mirror.isCaughtUp() ? page : null;
            backoff.reset();
            stoppedNanos = 0;
            wakeBlocked();
        } else if (cause != null) {
            onReadFailed(cause);
        }
    }

    /** A wait that fails counts as ended, and the read that follows finds out why. */
    private synchronized void onWait(FeedAsk ask, @Nullable Object hasEnded, @Nullable AskException cause) {
        if (ask != wait) {
            return;
        }
        wait = null;
        if (!Boolean.FALSE.equals(hasEnded)
                && caughtUp != null
                && caughtUp.renewal().equals(ask.message())) {
            caughtUp = null;
        }
        if (!blocked.isEmpty()) {
            request(Step.Missing.NEWER_EVENTS, LogPosition.START);
        }
    }

    private void onReadFailed(AskException cause) {
        boolean isStopped = cause instanceof ActorStoppedException;
        if (cause instanceof UnhandledMessageException || (isStopped && stoppedNanos >= MAX_STOPPED_NANOS)) {
            fail(cause);
            return;
        }
        warnIfStuck(cause);
        long backoffNanos = backoff.nextNanos();
        stoppedNanos = isStopped ? stoppedNanos + backoffNanos : 0;
        var failed = emitter;
        Runnable again = isStopped ? () -> context.emitters().locate(failed, type, this::resume) : () -> resume(failed);
        retry = context.platform().scheduler().schedule(backoffNanos, () -> context.execute(again));
    }

    private void warnIfStuck(AskException cause) {
        long now = context.nanoTime();
        if (!backoff.hasIncreased()) {
            warnAtNanos = now + WARNING_NANOS;
        } else if (now - warnAtNanos >= 0) {
            warnAtNanos = now + WARNING_NANOS;
            context.events()
                    .warn(
                            type.actorClass(),
                            "The events of " + emitter.path() + " have been unreadable for at least a minute; "
                                    + readers.size() + " readers keep waiting. Check the journal and the cluster."
                                    + " Last cause: "
                                    + Descriptions.describe(cause));
        }
    }

    private synchronized void resume(ActorEndpoint found) {
        retry = null;
        emitter = found;
        wakeBlocked();
    }

    private void wakeBlocked() {
        var woken = List.copyOf(blocked);
        blocked.clear();
        woken.forEach(each -> each.wake.run());
    }

    // ---- the end

    /** Ends the streams of all readers. */
    synchronized void fail(Throwable cause) {
        failure = cause;
        close();
        List.copyOf(readers).forEach(each -> each.wake.run());
    }

    private void close() {
        isClosed = true;
        mirror = null;
        caughtUp = null;
        cancelWait();
        if (read != null) {
            read.cancelTimeout();
        }
        if (retry != null) {
            retry.cancel();
        }
    }

    private void cancelWait() {
        if (wait != null) {
            wait.cancelTimeout();
            wait = null;
        }
    }
}
