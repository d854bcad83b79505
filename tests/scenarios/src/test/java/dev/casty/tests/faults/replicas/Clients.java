package dev.casty.tests.faults.replicas;

import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.tests.faults.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;

/** The clients of a process, each on its own thread. */
final class Clients {
    /** Half of the clients retry. */
    private static final int COUNT = Depth.stride() == 1 ? 8 : 2;

    private final List<Client> clients;
    /** Reads books on the thread that executes commands. */
    private final Client reader;
    /** Always has an ask to a slow handler pending. */
    private final Client worker;

    private final Duration work;
    /** Clients hold the read lock while they ask. The lock is fair, so that a request to pause them is not starved. */
    private final ReentrantReadWriteLock asking = new ReentrantReadWriteLock(true);

    private final List<Thread> threads = new ArrayList<>();

    private volatile boolean shuttingDown;

    /**
     * Creates the clients of a process.
     *
     * @param work the duration of the slow handler that one additional client calls, or zero for no such client
     */
    Clients(ClusterSystem system, String process, Duration work) {
        this.work = work;
        worker = new Client(system, process + ".worker", false, () -> false);
        clients = IntStream.range(0, COUNT)
                .mapToObj(each -> new Client(system, process + "." + each, each % 2 == 0, () -> shuttingDown))
                .toList();
        reader = new Client(system, process + ".reader", true, () -> shuttingDown);
    }

    void start() {
        clients.forEach(each -> start(each::askSomething));
        if (work.isPositive()) {
            start(() -> worker.askForWork(work));
        }
    }

    private void start(Runnable ask) {
        threads.add(Thread.ofPlatform().daemon().start(() -> run(ask)));
    }

    private void run(Runnable ask) {
        while (!shuttingDown) {
            asking.readLock().lock();
            try {
                ask.run();
            } finally {
                asking.readLock().unlock();
            }
        }
    }

    /**
     * Pauses the clients once their asks have completed, and reads these books. The same thread must call {@link #go}
     * to resume them.
     */
    void hold(String round, List<String> books) {
        asking.writeLock().lock();
        for (var each : books) {
            if (!reader.askWithRetries(each, new Guestbook.Read())) {
                NodeLog.write(NodeLog.BROKEN, each + " can't be read though all is well");
            }
        }
        NodeLog.write(NodeLog.QUIET, round);
    }

    void go() {
        asking.writeLock().unlock();
    }

    /**
     * Prepares for shutdown. From now on asks may fail in any way, except the ask to the slow handler, which this
     * method awaits.
     */
    void end() throws InterruptedException {
        shuttingDown = true;
        if (work.isPositive()) {
            threads.getLast().join();
        }
    }
}
