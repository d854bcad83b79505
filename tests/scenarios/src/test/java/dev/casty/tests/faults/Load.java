package dev.casty.tests.faults;

import dev.casty.AskException;
import dev.casty.cluster.ClusterSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Generates a node's load with two senders: a thread for sends and asynchronous asks, and an actor for blocking asks.
 */
final class Load {
    private static final long INTERVAL_NANOS = 20_000_000;
    private static final long CHECK_NANOS = 5_000_000;
    /** Every n-th message of the thread is an ask. */
    private static final int ASKS = 4;
    /** How long to retry flushing a station before giving up. */
    private static final long FLUSH_TIMEOUT_NANOS = 40_000_000_000L;

    private final ClusterSystem system;
    private final List<String> stations;
    private final Sender thread;
    private final Sender actor;
    private volatile boolean held = true;
    private volatile boolean sending;
    private volatile boolean calling;

    /** Creates a load that is initially paused. */
    Load(ClusterSystem system, String process, int nodes) {
        this.system = system;
        stations = Stations.all(nodes);
        thread = new Sender(system, process + "-thread", stations);
        actor = new Sender(system, process + "-actor", stations);
    }

    void start() {
        Thread.ofPlatform().daemon().start(this::run);
        system.actor("caller", CallerRef.spec(this));
    }

    private void run() {
        for (int turn = 0; ; turn++) {
            sending = true;
            if (!held) {
                round(turn);
            }
            sending = false;
            LockSupport.parkNanos(INTERVAL_NANOS);
        }
    }

    /** Sends one message to each station. */
    private void round(int turn) {
        for (int i = 0; i < stations.size(); i++) {
            if ((turn + i) % ASKS == 0) {
                thread.askAsync(stations.get(i));
            } else {
                thread.tell(stations.get(i));
            }
        }
    }

    /** Runs on the actor's thread. */
    void call() {
        calling = true;
        if (!held) {
            actor.ask(actor.nextStation());
        }
        calling = false;
    }

    void go() {
        held = false;
    }

    /** Pauses the load and waits until no message is in flight. */
    void hold(String round) {
        held = true;
        while (sending || calling || !thread.isQuiet() || !actor.isQuiet()) {
            LockSupport.parkNanos(CHECK_NANOS);
        }
        stations.forEach(this::flush);
        NodeLog.write(NodeLog.QUIET, round);
    }

    private void flush(String station) {
        long begin = System.nanoTime();
        while (true) {
            try {
                Stations.ref(system, station).ask(new Station.Flush(), Duration.ofSeconds(5));
                return;
            } catch (AskException e) {
                if (System.nanoTime() - begin > FLUSH_TIMEOUT_NANOS) {
                    NodeLog.write(NodeLog.BROKEN, station + " does not answer though all is well: " + e);
                    return;
                }
                LockSupport.parkNanos(CHECK_NANOS);
            }
        }
    }
}
