package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.journal.Journal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.postgres.PostgresOutbox;
import dev.casty.spring.lifecycle.ShutdownStep;
import dev.casty.spring.lifecycle.SystemLifecycle;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Relays the outbox from the refresh of the context until just before the system closes. The outbox is opened on first
 * use, so that beans on which the system depends can inject it, and a training run never connects.
 */
final class OutboxLifecycle extends ShutdownStep implements ApplicationListener<ContextRefreshedEvent>, AutoCloseable {
    private volatile @Nullable PostgresOutbox outbox;

    OutboxLifecycle(ConfigurableApplicationContext context) {
        super(context, SystemLifecycle.PHASE + 1);
    }

    PostgresOutbox outbox() {
        var opened = outbox;
        return opened != null ? opened : open(journal(), context.getBean(ActorSystem.class));
    }

    private synchronized PostgresOutbox open(PostgresJournal journal, ActorSystem system) {
        if (outbox == null) {
            outbox = PostgresOutbox.open(journal, system);
        }
        return outbox;
    }

    private PostgresJournal journal() {
        if (context.getBeanProvider(Journal.class).getIfAvailable() instanceof PostgresJournal journal) {
            return journal;
        }
        throw OutboxAutoConfiguration.needs("the PostgreSQL journal. Set casty.postgres.enabled to true");
    }

    /** Returns a measurement of the outbox, or NaN until it is open and while the value is unknown. */
    double measure(ToDoubleFunction<PostgresOutbox> measurement) {
        var opened = outbox;
        double value = opened == null ? Double.NaN : measurement.applyAsDouble(opened);
        return value < 0 ? Double.NaN : value;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext() == context) {
            outbox().startRelay();
        }
    }

    @Override
    protected void shutDown() {
        close();
    }

    /** Spring also calls this if the startup fails. */
    @Override
    public void close() {
        var opened = outbox;
        if (opened != null) {
            opened.close();
        }
    }
}
