package dev.casty.runtime.telemetry;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded queue that calls listeners in order on another thread, so that they can't delay a source such as the
 * journal. It drops notifications when it is full.
 */
final class Backlog {
    private static final int CAPACITY = 10_000;

    private final Executor executor;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean running;
    private long leftOut;

    Backlog(Executor executor) {
        this.executor = executor;
    }

    void add(Runnable call) {
        synchronized (this) {
            if (waiting.size() >= CAPACITY) {
                leftOut++;
                return;
            }
            waiting.add(call);
            if (running) {
                return;
            }
            running = true;
        }
        try {
            executor.execute(this::run);
        } catch (RejectedExecutionException closed) {
            Log.LOG.debug("Listeners are no longer notified, because the system is closed");
        }
    }

    private void run() {
        for (var call = next(); call != null; call = next()) {
            call.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        if (leftOut > 0) {
            Log.LOG.warn("The system's listeners are too slow, and have missed {} events", leftOut);
            leftOut = 0;
        }
        var next = waiting.poll();
        running = next != null;
        return next;
    }

    /** A holder, because initializing a logger takes longer than starting a system. */
    private static final class Log {
        private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);
    }
}
