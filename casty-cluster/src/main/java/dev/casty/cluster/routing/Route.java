package dev.casty.cluster.routing;

import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.cluster.NotSentException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.codec.CodecException;
import dev.casty.runtime.host.Barrier;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.PendingAsk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches a clustered actor's location, and buffers its messages while the location is unknown.
 *
 * <p>When a replicated actor moves, it leaves messages in its old mailbox and in transit to its old node. Those are
 * forwarded, and later messages must not overtake them. The route therefore sends a barrier to the old location after
 * the last message, and holds new messages until the barrier is reached.
 *
 * <p>Nodes with stale views of each other can deadlock, each holding the other's barrier behind its own. Messages
 * forwarded by other nodes therefore wait only until a deadline.
 *
 * <p>Any thread may send. Buffered messages are flushed on the loop, which never blocks on a full mailbox.
 */
final class Route {
    /** The maximum number of buffered messages. */
    static final int MAX_WAITING = 10_000;

    private final TargetContext context;
    private final NamedTarget target;
    /** Where to send directly: a local {@link HostedActor}, a {@link PeerLink}, or null if messages must wait. */
    private volatile @Nullable Object open;

    /** The actor's last known location. Leftover messages may go there before the route opens. */
    private @Nullable Object place;
    /** The actor's cell, if it was last found on this node. */
    private volatile @Nullable HostedActor cell;
    /** Messages left over from the actor's previous mailbox, which are older than the waiting ones. */
    private final Deque<Object> left = new ArrayDeque<>();
    /** Messages that bounce during a flush because the actor is being passivated; null outside a flush. */
    private @Nullable Deque<Object> returned;

    /** Newer messages, either plain or wrapped in {@link Passed}. */
    private final Deque<Object> waiting = new ArrayDeque<>();
    /** The number of outstanding barriers. */
    private int barriers;
    /** The number of those barriers that were sent to local cells. */
    private int barriersHere;

    private boolean locating;
    /** Whether messages wait for the search in progress, although the actor's location is known. */
    private boolean confirming;

    private boolean forwarding;
    private boolean refusing;

    Route(TargetContext context, NamedTarget target) {
        this.context = context;
        this.target = target;
    }

    /** The barrier that follows the last message to the actor's old location. */
    private final class Last extends Barrier {
        Last(Object behind) {
            super(() -> context.loop().execute(() -> reached(behind)));
        }

        boolean isOf(Route route) {
            return Route.this == route;
        }
    }

    /**
     * A message from another node that has to be forwarded, or must queue behind older messages.
     *
     * @param deadline the time until which it may wait for a barrier
     */
    private record Passed(Object element, long deadline) {}

    private static Object contentOf(Object mail) {
        return mail instanceof Passed passed ? passed.element() : mail;
    }

    /** Returns the destination for direct sends, or null. Thread-safe. */
    @Nullable
    Object open() {
        return open;
    }

    /** Returns the actor's cell if it was last found on this node. Thread-safe. */
    @Nullable
    HostedActor cell() {
        return cell;
    }

    // ---- sending: any thread

    /** The result of trying to buffer an element. */
    enum Wait {
        WAITS,
        /** The route has opened in the meantime, so the caller should send directly. */
        NEEDLESS,
        FULL
    }

    /** Buffers an element until the route opens. {@code tried} is the destination that proved unusable, if any. */
    synchronized Wait await(@Nullable Object tried, Object element) {
        if (context.links().hasEnded()) {
            target.refuse(element, target::closed);
            return Wait.WAITS;
        }
        if (open != null && open != tried) {
            return Wait.NEEDLESS;
        }
        if (tried != null && open == tried) {
            leave(tried);
        }
        if (waiting.size() >= MAX_WAITING) {
            return Wait.FULL;
        }
        waiting.add(element);
        goOn();
        return Wait.WAITS;
    }

    /** Like {@link #await}, but called on the loop, so it flushes immediately. Returns false if the buffer is full. */
    synchronized boolean passOn(Object element) {
        if (waiting.size() >= MAX_WAITING) {
            return false;
        }
        waiting.add(new Passed(element, context.loop().nanoTime() + context.handoverNanos()));
        forward();
        if (!waiting.isEmpty()) {
            refuseAfter(context.handoverNanos());
        }
        return true;
    }

    private void refuseAfter(long nanos) {
        if (!refusing) {
            refusing = true;
            context.loop().schedule(nanos, this::refuseOverdue);
        }
    }

    private synchronized void refuseOverdue() {
        refusing = false;
        long now = context.loop().nanoTime();
        var overdue = new ArrayList<Object>();
        waiting.removeIf(mail -> barriers > 0
                && mail instanceof Passed passed
                && passed.deadline() - now <= 0
                && overdue.add(passed.element()));
        for (var element : overdue) {
            target.refuse(
                    element,
                    () -> new OwnerUnavailableException(
                            target.path() + " is moving, and earlier messages have not reached it yet."
                                    + " The message was not processed, so it is safe to retry"));
        }
        // A message that is overdue, but not behind a barrier, is checked again after a full period.
        waiting.stream()
                .filter(Passed.class::isInstance)
                .mapToLong(mail -> ((Passed) mail).deadline() - now)
                .map(nanosLeft -> nanosLeft > 0 ? nanosLeft : context.handoverNanos())
                .min()
                .ifPresent(this::refuseAfter);
    }

    /** Called after a direct send. If the route has closed since, the sender's next message must not overtake it. */
    void sent(Object way) {
        if (open != way) {
            sentLate(way);
        }
    }

    private synchronized void sentLate(Object way) {
        if (place != way) {
            leave(way);
            goOn();
        }
    }

    /** Takes back a message that the actor's old cell did not process. Called in mailbox order. */
    synchronized void leftBehind(Object element) {
        if (element instanceof Last last && last.isOf(this)) {
            last.reach();
            return;
        }
        if (context.links().hasEnded()) {
            target.refuse(element, target::closed);
            return;
        }
        if (place instanceof HostedActor old && old.endsSoon()) {
            leave(old);
        }
        if (returned == null) {
            left.add(element);
            goOn();
        } else {
            returned.add(element);
        }
    }

    /** Closes the route to a location that is no longer valid. */
    private void leave(Object old) {
        if (place == old) {
            place = null;
        }
        open = null;
        // A node forwards messages only for replicated actors and rejects the rest, which therefore need no barrier.
        if (old instanceof HostedActor || target.isReplicated()) {
            barriers++;
            barriersHere += old instanceof HostedActor ? 1 : 0;
            context.loop().execute(() -> follow(old, new Last(old)));
        }
    }

    private void follow(Object old, Barrier last) {
        if (old instanceof HostedActor cellThere) {
            cellThere.deliverBehind(last);
        } else if (!(old instanceof PeerLink link) || !context.barriers().send(link, target.address(), last)) {
            last.reach();
        }
    }

    private synchronized void reached(Object old) {
        barriers--;
        barriersHere -= old instanceof HostedActor ? 1 : 0;
        forward();
    }

    private synchronized void goOn() {
        if (!forwarding) {
            forwarding = true;
            context.loop().execute(this::forwardNow);
        }
    }

    private synchronized void forwardNow() {
        forwarding = false;
        forward();
    }

    // ---- location lookup: on the loop unless noted otherwise

    /** Starts a lookup unless the location is known, and returns whether it is unknown. Thread-safe. */
    synchronized boolean locate() {
        if (place instanceof HostedActor old && old.endsSoon()) {
            leave(old);
        }
        if (place == null && !locating) {
            locating = true;
            context.loop().execute(target::locate);
        }
        return place == null;
    }

    /** Repeats the search, and holds back new messages until it has ended. Thread-safe. */
    synchronized void confirm() {
        open = null;
        confirming = true;
        if (!locating) {
            locating = true;
            context.loop().execute(target::locate);
        }
    }

    synchronized boolean isLocating() {
        return locating;
    }

    /** Sets the actor's location: a local {@link HostedActor} or a {@link PeerLink}. */
    synchronized void found(Object there, boolean endsSearch) {
        locating = false;
        confirming &= !endsSearch;
        if (place instanceof HostedActor here && !here.endsSoon() && there != here) {
            forward();
            return; // The lookup started before the actor arrived here, so its result is stale.
        }
        if (place != null && place != there) {
            leave(place);
        }
        place = there;
        cell = there instanceof HostedActor here ? here : null;
        forward();
    }

    /** Sends as many buffered messages as ordering allows, and opens the route if none remain. */
    private void forward() {
        var there = place;
        if (there instanceof HostedActor old && old.endsSoon()) {
            leave(old);
            there = null;
        }
        boolean isFree =
                there != null && forward(left, there) && barriers == 0 && !confirming && forward(waiting, there);
        open = isFree ? there : null;
        if (place == null && !(left.isEmpty() && waiting.isEmpty())) {
            locate();
        }
    }

    /** Returns false if messages remain, for example because the actor's node is dead or its mailbox is full. */
    private boolean forward(Deque<Object> mail, Object there) {
        for (var first = mail.peek(); first != null; first = mail.peek()) {
            var back = new ArrayDeque<>();
            returned = back;
            boolean isGone = isSettled(first) || forward(contentOf(first), there);
            returned = null;
            if (isGone) {
                mail.remove();
            }
            if (!back.isEmpty()) {
                // These are older than everything that is still buffered.
                back.descendingIterator().forEachRemaining(left::addFirst);
                goOn();
            }
            if (!isGone || !back.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean forward(Object element, Object there) {
        try {
            if (there instanceof HostedActor here) {
                return give(element, here);
            }
            if (!target.send((PeerLink) there, element)) {
                place = null;
                return false;
            }
        } catch (MailboxFullException e) {
            target.refuse(element, () -> e);
        } catch (CodecException e) {
            target.refuse(element, () -> new NotSentException(String.valueOf(e.getMessage()), e));
        }
        return true;
    }

    private boolean give(Object element, HostedActor here) {
        switch (element) {
            case ActorCommand command -> command.here(here);
            case Barrier barrier -> here.deliverBehind(barrier);
            default -> {
                return here.deliverOrWait(element, this::goOn);
            }
        }
        return true;
    }

    /** Fails all buffered messages, because the lookup has failed. */
    synchronized void notFound(Supplier<AskException> why) {
        locating = false;
        confirming = false;
        for (var mail = left.isEmpty() ? waiting : left; !mail.isEmpty(); mail = left.isEmpty() ? waiting : left) {
            target.refuse(contentOf(mail.remove()), why);
        }
    }

    /**
     * Returns whether messages from other nodes must queue behind those of the actor's previous cell and those
     * forwarded since. They need not wait for barriers to other nodes, which only order the messages of local senders.
     */
    synchronized boolean isBehindOlder(HostedActor there) {
        return open != there && (!target.isReplicated() || barriersHere > 0 || !left.isEmpty());
    }

    /** Discards the cached location if it is the given one. */
    synchronized void forget(Object where) {
        if (where.equals(place)) {
            leave(where);
        }
    }

    /** Returns the actor's last known location, or null. */
    synchronized @Nullable Object place() {
        return place;
    }

    /** Discards completed asks, and returns whether any messages remain buffered. */
    synchronized boolean hasMail() {
        waiting.removeIf(Route::isSettled);
        left.removeIf(Route::isSettled);
        return !(waiting.isEmpty() && left.isEmpty());
    }

    /** Returns whether the message is an ask that has already completed, for example by timing out. */
    private static boolean isSettled(Object mail) {
        return contentOf(mail) instanceof PendingAsk ask && ask.isDone();
    }
}
