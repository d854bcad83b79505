package dev.casty.spring.lifecycle;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * A step that runs in a lifecycle phase when the context is closed. A closed actor system can't be restarted, so the
 * step ignores {@code context.stop()} and the pausing of cached test contexts, and remains running until the close.
 */
public abstract class ShutdownStep implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownStep.class);

    protected final ConfigurableApplicationContext context;
    private final int phase;
    private volatile boolean running;

    protected ShutdownStep(ConfigurableApplicationContext context, int phase) {
        this.context = context;
        this.phase = phase;
    }

    /** Performs the step. May block; Spring waits for at most {@code spring.lifecycle.timeout-per-shutdown-phase}. */
    protected abstract void shutDown() throws InterruptedException;

    @Override
    public final void start() {
        running = true;
    }

    @Override
    public final void stop() {
        if (!context.isClosed()) {
            return;
        }
        try {
            shutDown();
        } catch (InterruptedException _) {
            LOG.warn(
                    "{} was interrupted; shutdown continues without it."
                            + " Give the application more time to shut down",
                    getClass().getSimpleName());
            Thread.currentThread().interrupt();
        } finally {
            running = false;
        }
    }

    /** Uses a separate thread, because Spring's timeout applies only to asynchronous stops. */
    @Override
    public void stop(Runnable callback) {
        Thread.ofVirtual().name("casty-shutdown").start(() -> {
            try {
                stop();
            } finally {
                callback.run();
            }
        });
    }

    @Override
    public final boolean isRunning() {
        return running;
    }

    @Override
    public final boolean isPauseable() {
        return false;
    }

    @Override
    public final int getPhase() {
        return phase;
    }
}
