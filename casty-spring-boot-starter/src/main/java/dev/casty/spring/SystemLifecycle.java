package dev.casty.spring;

import dev.casty.ActorSystem;
import org.springframework.context.SmartLifecycle;

/**
 * Ends the system when the web server has answered its last request, and before any bean is gone that actors still use. The system begins with its bean, so
 * that other beans can have actors from the start, but reminders and redelivery wait until all beans and listeners exist.
 */
final class SystemLifecycle implements SmartLifecycle {
    /** Of lower phases than the web server's, which are at 1024 and 2048 below this constant: those end first. */
    private static final int PHASE = DEFAULT_PHASE - 4096;

    private final ActorSystem system;
    private volatile boolean running;

    SystemLifecycle(ActorSystem system) {
        this.system = system;
    }

    @Override
    public void start() {
        system.startBackgroundWork();
        running = true;
    }

    @Override
    public void stop() {
        system.close();
        running = false;
    }

    /** On a thread of its own, or the time that Spring gives each phase would not count. */
    @Override
    public void stop(Runnable callback) {
        Thread.ofVirtual().name("casty-end").start(() -> {
            try {
                stop();
            } finally {
                callback.run();
            }
        });
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** A system that has ended does not begin again, so a test's context that waits for its next use goes on. */
    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
