package dev.casty.runtime.actor.event;

import dev.casty.spi.ActorType;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/** Warns once about each durable class that has version 1 of the defaults because nothing selected one. Thread-safe. */
public final class ImplicitDefaultsLog {
    /** Shared by all systems, so that a simulation with many seeds doesn't repeat the warning. */
    private static final ClassValue<AtomicBoolean> LOGGED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    private ImplicitDefaultsLog() {}

    /** Called whenever a durable actor is created. */
    public static void check(ActorType<?, ?> type) {
        if (type.hasImplicitDefaults() && LOGGED.get(type.getClass()).compareAndSet(false, true)) {
            LoggerFactory.getLogger(ImplicitDefaultsLog.class)
                    .warn(
                            "{} runs with version 1 of the defaults, because none was selected: ctx.refuse keeps a"
                                    + " handler's changes, and a failing delivery is given up. Compile with"
                                    + " -Acasty.defaults=3, or declare defaults = 3 in @Actor or @Saga. To keep the"
                                    + " current behavior, select version 1 in the same way",
                            type.name());
        }
    }
}
