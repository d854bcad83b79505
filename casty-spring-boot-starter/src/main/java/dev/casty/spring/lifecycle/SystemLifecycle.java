package dev.casty.spring.lifecycle;

import dev.casty.ActorSystem;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Starts the system's background work when the context has been refreshed, as Spring does for {@code @Scheduled}
 * methods, and closes the system before the beans that actors use are stopped or destroyed.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class SystemLifecycle extends ShutdownStep implements ApplicationListener<ContextRefreshedEvent> {
    /**
     * Higher phases stop first. Web servers, message listeners and executors, which call actors, are above this phase.
     * Connection factories, which actors call, are at 0 or below.
     */
    public static final int PHASE = ExecutorConfigurationSupport.DEFAULT_PHASE / 2;

    private final ActorSystem system;

    public SystemLifecycle(ActorSystem system, ConfigurableApplicationContext context) {
        super(context, PHASE);
        this.system = system;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        // Child contexts, such as the management server's, also publish their events here.
        if (event.getApplicationContext() == context) {
            system.startBackgroundWork();
        }
    }

    @Override
    protected void shutDown() {
        system.close();
    }
}
