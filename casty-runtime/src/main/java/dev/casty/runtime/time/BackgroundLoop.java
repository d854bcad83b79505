package dev.casty.runtime.time;

import dev.casty.Cancellable;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a step that may block, on a daemon thread of its own or as tasks of a simulation. Thread-safe.
 *
 * <p>The first {@link #wake} starts the loop, and steps never overlap. A step returns the nanoseconds until the next one,
 * or {@link #UNTIL_WOKEN}. A step that throws ends the loop.
 */
public final class BackgroundLoop {
    /** The pause that only {@link #wake} ends. The loop has no thread meanwhile. */
    public static final long UNTIL_WOKEN = -1;

    private static final Duration MAX_STOP_WAIT = Duration.ofSeconds(5);

    private final String name;
    private final LongSupplier step;
    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

    // Set before the first wake-up.
    private Runnable launch = this::startThread;
    private Runnable onExit = () -> {};
    private boolean ignoresInterrupts;

    private volatile @Nullable Thread thread;
    private volatile boolean isStopped;
    private Cancellable timer = () -> {};
    private boolean isRunning;
    private boolean isWoken;

    public BackgroundLoop(String name, LongSupplier step) {
        this.name = name;
        this.step = step;
    }

    /** Creates a loop with a fixed pause. It continues after a failure, and reports it unless it has been stopped. */
    public BackgroundLoop(String name, Duration pause, Runnable work, Consumer<RuntimeException> onFailure) {
        this.name = name;
        step = () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                if (!isStopped) {
                    onFailure.accept(e);
                }
            }
            return pause.toNanos();
        };
    }

    /** Runs the steps as tasks, with pauses in the scheduler's time. */
    public void simulate(Executor tasks, Scheduler scheduler) {
        launch = () -> tasks.execute(() -> schedule(isStopped ? UNTIL_WOKEN : step.getAsLong(), scheduler));
    }

    /** Keeps an interrupt from stopping the loop, for a step that runs user code. */
    public void ignoreInterrupts() {
        ignoresInterrupts = true;
    }

    /** Sets the last action of the loop's thread. */
    public void onExit(Runnable action) {
        onExit = action;
    }

    /** Starts the next step as soon as possible. */
    public synchronized void wake() {
        if (isRunning) {
            isWoken = true;
            notifyAll();
        } else if (!isStopped) {
            timer.cancel();
            isRunning = true;
            launch.run();
        }
    }

    private void startThread() {
        var created = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
        created.setContextClassLoader(loader);
        thread = created;
        created.start();
    }

    private void run() {
        try {
            long pauseNanos = 0;
            while (continuesAfter(pauseNanos)) {
                pauseNanos = step.getAsLong();
            }
        } finally {
            onExit.run();
        }
    }

    private synchronized boolean continuesAfter(long pauseNanos) {
        await(pauseNanos, true);
        if (Thread.interrupted() && !ignoresInterrupts) {
            isStopped = true;
        }
        isRunning = !isStopped && (isWoken || pauseNanos >= 0);
        isWoken = false;
        return isRunning;
    }

    /** Pauses within a step on the loop's thread. A stop ends this pause early, but a wake-up does not. */
    public void sleep(Duration pause) {
        await(pause.toNanos(), false);
    }

    private synchronized void await(long nanos, boolean endsWhenWoken) {
        long start = System.nanoTime();
        long left = nanos;
        try {
            while (left > 0 && !isStopped && !(endsWhenWoken && isWoken)) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left = nanos - (System.nanoTime() - start);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void schedule(long pauseNanos, Scheduler scheduler) {
        isRunning = false;
        if (isWoken || pauseNanos == 0) {
            isWoken = false;
            wake();
        } else if (pauseNanos > 0 && !isStopped) {
            timer = scheduler.scheduleCheck(pauseNanos, Long.MAX_VALUE, this::wake);
        }
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Prevents further steps, without waiting for a running one. */
    public synchronized void stop() {
        isStopped = true;
        timer.cancel();
        notifyAll();
    }

    /** Stops, and interrupts a running step. */
    public synchronized void stopNow() {
        stop();
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** Stops, waits briefly for a running step, and then interrupts it. */
    public void stopGracefully() {
        stop();
        if (!join(MAX_STOP_WAIT)) {
            stopNow();
        }
    }

    /** Waits until the thread has ended or the caller is interrupted, and returns false after the timeout. */
    public boolean join(Duration timeout) {
        var last = thread;
        try {
            return last == null || last.join(timeout);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
