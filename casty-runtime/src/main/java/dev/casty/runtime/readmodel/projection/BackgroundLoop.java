package dev.casty.runtime.readmodel.projection;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.dispatch.Task;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a step that may block, on a thread of its own or as a task of the simulation. Steps never overlap. Thread-safe.
 */
final class BackgroundLoop {
    private static final Duration MAX_STOP_WAIT = Duration.ofSeconds(5);

    private final Platform platform;
    private final String name;
    private final LongSupplier step;
    private final @Nullable ExecutorService thread;

    private @Nullable Cancellable timer;
    private boolean isRunning;
    private boolean isWoken;
    private boolean isStopped;

    /** The step returns the nanoseconds until the next one, or a negative number to wait for {@link #wake}. It must not throw. */
    BackgroundLoop(Platform platform, String name, LongSupplier step) {
        this.platform = platform;
        this.name = name;
        this.step = step;
        thread = platform.isProduction() ? Executors.newSingleThreadExecutor(threads(name)) : null;
    }

    private static ThreadFactory threads(String name) {
        var loader = Thread.currentThread().getContextClassLoader();
        return task -> {
            var created = Thread.ofPlatform().name(name).daemon().unstarted(task);
            created.setContextClassLoader(loader);
            return created;
        };
    }

    /** Starts the next step as soon as possible. */
    synchronized void wake() {
        if (isRunning) {
            isWoken = true;
        } else if (!isStopped) {
            cancelTimer();
            isRunning = true;
            if (thread == null) {
                platform.dispatcher().executeLater(new Step());
            } else {
                thread.execute(new Step()::run);
            }
        }
    }

    private synchronized void finish(long delayNanos) {
        isRunning = false;
        if (isWoken || delayNanos == 0) {
            isWoken = false;
            wake();
        } else if (delayNanos > 0 && !isStopped) {
            timer = platform.scheduler().scheduleCheck(delayNanos, Long.MAX_VALUE, this::wake);
        }
    }

    private synchronized boolean isStopped() {
        return isStopped;
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** Waits briefly for a running step, and then interrupts it. */
    void stop() {
        synchronized (this) {
            isStopped = true;
            cancelTimer();
        }
        if (thread != null) {
            thread.shutdown();
            try {
                if (!thread.awaitTermination(MAX_STOP_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                    thread.shutdownNow();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final class Step implements Task {
        @Override
        public void run() {
            finish(isStopped() ? -1 : step.getAsLong());
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
