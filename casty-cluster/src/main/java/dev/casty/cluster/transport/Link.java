package dev.casty.cluster.transport;

import dev.casty.Cancellable;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Manages the connection to one remote address: queues outgoing frames, dials on demand and backs off after failures.
 *
 * <p>An endpoint is connected, dialing, backing off, or idle until there is something to send. Frames are queued while
 * there is no connection, and dropped if a dial fails.
 *
 * <p>Any thread may send; everything else runs on the event loop.
 */
final class Link implements Runnable {
    /** How long a replaced connection stays open for frames that are still in flight. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A connection that lasted this long resets the backoff, because a quick redial is the fastest way to learn that
     * the peer's process has died. A shorter connection counts as a failed attempt.
     */
    private static final long LASTED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TransportContext shared;
    private final Links links;
    private final NodeAddress address;
    private final SendQueues outgoing;
    private final Backoff backoff;
    /** Whether {@link #run} is scheduled. */
    private final AtomicBoolean woken = new AtomicBoolean();

    private @Nullable Connection connection;
    /** A replaced or duplicate connection that is about to be closed. */
    private @Nullable Connection lingering;

    private @Nullable Dial dial;
    private @Nullable Cancellable pause;
    private boolean over;
    private boolean retired;

    Link(TransportContext shared, Links links, NodeAddress address) {
        this.shared = shared;
        this.links = links;
        this.address = address;
        outgoing = new SendQueues(shared.settings, shared.counters);
        backoff = new Backoff(shared.settings.minBackoff(), shared.settings.maxBackoff());
    }

    NodeAddress address() {
        return address;
    }

    /** Takes ownership of the frame. Returns false if it was dropped. */
    boolean send(Lane lane, ByteBuf frame) {
        boolean taken = outgoing.offer(lane, frame);
        if (taken) {
            wake();
        }
        return taken;
    }

    /** Schedules {@link #run} on the event loop, unless it is already scheduled. */
    void wake() {
        if (!woken.get() && woken.compareAndSet(false, true) && !shared.loop.tryExecute(this)) {
            // The loop has ended. Reset the flag first, so that a later sender also gets here and drops its frame.
            woken.set(false);
            outgoing.drop();
        }
    }

    @Override
    public void run() {
        woken.set(false);
        var current = connection;
        if (over) {
            outgoing.drop();
        } else if (retired) {
            // A sender obtained this endpoint just as it was being retired.
            outgoing.moveTo(links.to(address));
        } else if (current != null) {
            if (outgoing.write(current.channel())) {
                wake();
            }
        } else if (dial == null && pause == null && !outgoing.isEmpty()) {
            dial();
        }
    }

    private void dial() {
        var started = new Dial(shared, this);
        dial = started;
        started.start();
    }

    boolean isConnected() {
        return connection != null;
    }

    /** Returns whether the connection would be adopted. */
    boolean prefers(Connection offered) {
        return !over && (connection == null || offered.replaces(connection, shared.self));
    }

    /** Starts using a connection, unless the current one takes precedence. */
    void adopt(Connection offered) {
        var former = connection;
        if (!prefers(offered)) {
            linger(offered);
            return;
        }
        connection = offered;
        (offered.dialedHere() ? shared.counters.dialed : shared.counters.accepted).incrementAndGet();
        endPause();
        // A dial whose hello was already sent must finish, because the peer may prefer that connection.
        if (dial != null && !dial.hasGreeted()) {
            dial.cancel();
            dial = null;
        }
        if (former != null) {
            linger(former);
        }
        shared.tell(receiver -> receiver.connected(offered.peer()));
        wake();
    }

    /** Closes an unused connection after a delay, because the peer may have sent frames over it when dials crossed. */
    private void linger(Connection unused) {
        if (lingering != null) {
            lingering.close();
        }
        lingering = unused;
        if (connection != null && connection.peer().equals(unused.peer())) {
            shared.loop.schedule(LINGER_NANOS, unused::close);
        } else {
            unused.close();
        }
    }

    /** Called when a connection has closed. */
    void lost(Connection which) {
        if (connection == which) {
            connection = null;
            if (System.nanoTime() - which.sinceNanos() > LASTED_NANOS) {
                backoff.reset();
            }
            rest();
        }
    }

    /** Closes the current connection after a protocol violation, if it belongs to this peer. */
    void reject(Peer peer, String why) {
        if (connection != null && connection.peer().equals(peer)) {
            connection.channel().pipeline().get(FrameHandler.class).reject(why);
        }
    }

    /** Called when a dial has succeeded, just before its connection is offered. */
    void succeeded(Dial which) {
        if (dial == which) {
            dial = null;
        }
    }

    void failed(Dial which, Unreached why) {
        if (dial == which) {
            dial = null;
            if (connection == null) {
                outgoing.drop();
                rest();
                shared.tell(receiver -> {
                    if (why.kind() == Unreached.Kind.NOBODY) {
                        receiver.refused(address);
                    } else {
                        receiver.unreached(address, why);
                    }
                });
            }
        }
    }

    /** Called when the dialed node advertises a different address. Queued frames are redirected to that address. */
    void redirected(Dial which, NodeAddress other) {
        if (dial == which) {
            dial = null;
            if (connection == null) {
                outgoing.moveTo(links.to(other));
                rest();
            }
        }
    }

    private void rest() {
        endPause();
        pause = shared.loop.schedule(backoff.nextNanos(), () -> {
            pause = null;
            wake();
        });
    }

    private void endPause() {
        if (pause != null) {
            pause.cancel();
            pause = null;
        }
    }

    /** Cancels any backoff or dial and tries again, because a partition may have healed. */
    void retry() {
        if (connection == null) {
            endPause();
            if (dial != null) {
                dial.cancel();
                dial = null;
            }
            backoff.reset();
            wake();
        }
    }

    /**
     * Retires this endpoint if it is idle, in which case the caller must discard it. Frames that are still sent to it
     * are forwarded to its successor.
     */
    boolean retire() {
        retired = connection == null && dial == null && pause == null && outgoing.isEmpty();
        return retired;
    }

    /** Flushes what can be sent without blocking, then closes. */
    void close() {
        over = true;
        endPause();
        if (dial != null) {
            dial.cancel();
            dial = null;
        }
        if (lingering != null) {
            lingering.close();
        }
        var last = connection;
        if (last != null) {
            while (outgoing.write(last.channel())) {
                // Write as much as the channel accepts.
            }
            connection = null;
            last.close();
        }
        outgoing.drop();
    }
}
