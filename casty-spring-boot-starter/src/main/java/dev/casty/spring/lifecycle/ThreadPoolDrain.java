package dev.casty.spring.lifecycle;

import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Waits until the application's thread pools are idle. Spring's own lifecycle stop isn't enough: it doesn't wait for
 * queued tasks, and with {@code await-termination} it waits only when the pool is destroyed, after the system has
 * closed. This step shares the pools' phase, so a task that hangs costs the timeout only once.
 */
public final class ThreadPoolDrain extends ShutdownStep implements DisposableBean {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private volatile boolean destroyed;

    public ThreadPoolDrain(ConfigurableApplicationContext context) {
        super(context, ExecutorConfigurationSupport.DEFAULT_PHASE);
    }

    @Override
    protected void shutDown() throws InterruptedException {
        var beans = context.getBeanFactory();
        var pools = Arrays.stream(beans.getSingletonNames())
                .map(beans::getSingleton)
                .filter(ExecutorConfigurationSupport.class::isInstance)
                .toList();
        // A task that has just left the queue doesn't count as active yet, so one idle poll proves nothing.
        int idlePolls = 0;
        while (!pools.isEmpty() && idlePolls < 2 && !destroyed) {
            Thread.sleep(POLL_INTERVAL);
            idlePolls = pools.stream().anyMatch(ThreadPoolDrain::isBusy) ? 0 : idlePolls + 1;
        }
    }

    private static boolean isBusy(@Nullable Object pool) {
        return switch (pool) {
            case ThreadPoolTaskExecutor executor -> executor.getActiveCount() > 0 || executor.getQueueSize() > 0;
            case ThreadPoolTaskScheduler scheduler -> scheduler.getActiveCount() > 0;
            case null, default -> false;
        };
    }

    /** Ends the wait if Spring's timeout has expired. */
    @Override
    public void destroy() {
        destroyed = true;
    }
}
