package dev.casty.cluster.transport.netty;

import dev.casty.Cancellable;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.runtime.time.ExponentialBackoff;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.ThreadLocalRandom;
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
final class Endpoint implements Runnable {
    /** How long a replaced connection stays open for frames that are still in flight. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A connection that lasted this long resets the backoff, because a quick redial is the fastest way to learn that
     * the peer's process has died. A shorter connection counts as a failed attempt.
     */
    private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TransportContext transport;
    private final NodeAddress address;
    private final SendQueues outgoing;
    private final ExponentialBackoff backoff;
    /** Whether {@link #run} is scheduled. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private @Nullable Connection connection;
    /** A replaced or duplicate connection that is about to be closed. */
    private @Nullable Connection lingering;

    private @Nullable DialAttempt dial;
    private @Nullable Cancellable backoffTimer;
    private boolean closed;
    private boolean retired;

    Endpoint(TransportContext transport, NodeAddress address) {
        this.transport = transport;
        this.address = address;
        outgoing = new SendQueues(transport.counters);
        backoff = new ExponentialBackoff(transport.settings.minBackoff(), transport.settings.maxBackoff());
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
        if (!scheduled.get() && scheduled.compareAndSet(false, true) && !transport.loop.tryExecute(this)) {
            // The loop has ended. Reset the flag first, so that a later sender also gets here and drops its frame.
            scheduled.set(false);
            outgoing.drop();
        }
    }

    @Override
    public void run() {
        scheduled.set(false);
        var current = connection;
        if (closed) {
            outgoing.drop();
        } else if (retired) {
            // A sender obtained this endpoint just as it was being retired.
            outgoing.moveTo(transport.endpoints.to(address));
        } else if (current != null) {
            if (outgoing.write(current.channel())) {
                wake();
            }
        } else if (dial == null && backoffTimer == null && !outgoing.isEmpty()) {
            dial();
        }
    }

    private void dial() {
        var started = new DialAttempt(transport, this);
        dial = started;
        started.start();
    }

    boolean isConnected() {
        return connection != null;
    }

    /** Returns whether the connection would be adopted. */
    boolean prefers(Connection offered) {
        return !closed && (connection == null || offered.replaces(connection, transport.self));
    }

    /** Starts using a connection, unless the current one takes precedence. */
    void adopt(Connection offered) {
        var former = connection;
        if (!prefers(offered)) {
            linger(offered);
            return;
        }
        connection = offered;
        (offered.outbound() ? transport.counters.dialed : transport.counters.accepted).incrementAndGet();
        cancelBackoff();
        // A dial whose hello was already sent must finish, because the peer may prefer that connection.
        if (dial != null && !dial.hasSentHello()) {
            cancelDial();
        }
        if (former != null) {
            linger(former);
        }
        transport.notifyReceiver(receiver -> receiver.connected(offered.peer()));
        wake();
    }

    /** Closes an unused connection after a delay, because the peer may have sent frames over it when dials crossed. */
    private void linger(Connection unused) {
        if (lingering != null) {
            lingering.close();
        }
        lingering = unused;
        if (connection != null && connection.peer().equals(unused.peer())) {
            transport.loop.schedule(LINGER_NANOS, unused::close);
        } else {
            unused.close();
        }
    }

    /** Called when a connection has closed. */
    void lost(Connection source) {
        if (connection == source) {
            connection = null;
            if (System.nanoTime() - source.sinceNanos() > STABLE_NANOS) {
                backoff.reset();
            }
            backOff();
        }
    }

    /** Closes the current connection after a protocol violation, if it belongs to this peer. */
    void reject(Peer peer, String reason) {
        if (connection != null && connection.peer().equals(peer)) {
            connection.channel().pipeline().get(FrameHandler.class).reject(reason);
        }
    }

    /** Called when a dial has succeeded, just before its connection is offered. */
    void succeeded(DialAttempt source) {
        if (dial == source) {
            dial = null;
        }
    }

    void failed(DialAttempt source, ConnectFailure reason) {
        if (dial == source) {
            dial = null;
            if (connection == null) {
                outgoing.drop();
                backOff();
                transport.notifyReceiver(receiver -> {
                    if (reason.kind() == ConnectFailure.Kind.NOT_LISTENING) {
                        receiver.refused(address);
                    } else {
                        receiver.connectFailed(address, reason);
                    }
                });
            }
        }
    }

    /** Called when the dialed node advertises a different address. Queued frames are redirected to that address. */
    void redirected(DialAttempt source, NodeAddress other) {
        if (dial == source) {
            dial = null;
            if (connection == null) {
                outgoing.moveTo(transport.endpoints.to(other));
                backOff();
            }
        }
    }

    private void backOff() {
        cancelBackoff();
        backoffTimer = transport.loop.schedule(backoff.nextNanos(ThreadLocalRandom.current()), () -> {
            backoffTimer = null;
            wake();
        });
    }

    private void cancelDial() {
        if (dial != null) {
            dial.cancel();
            dial = null;
        }
    }

    private void cancelBackoff() {
        if (backoffTimer != null) {
            backoffTimer.cancel();
            backoffTimer = null;
        }
    }

    /** Cancels any backoff or dial and tries again, because a partition may have healed. */
    void retry() {
        if (connection == null) {
            cancelBackoff();
            cancelDial();
            backoff.reset();
            wake();
        }
    }

    /**
     * Retires this endpoint if it is idle, in which case the caller must discard it. Frames that are still sent to it
     * are forwarded to its successor.
     */
    boolean retire() {
        retired = connection == null && dial == null && backoffTimer == null && outgoing.isEmpty();
        return retired;
    }

    /** Flushes what can be sent without blocking, then closes. */
    void close() {
        closed = true;
        cancelBackoff();
        cancelDial();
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
