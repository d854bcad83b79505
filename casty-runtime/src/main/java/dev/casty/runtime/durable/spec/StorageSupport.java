package dev.casty.runtime.durable.spec;

import dev.casty.spi.ActorType;
import java.util.Optional;

/** Says which of the features that an actor class can declare are supported by a system's storage. */
public record StorageSupport(boolean hasViews, boolean hasEventLog) {
    public static final StorageSupport REPLICAS = new StorageSupport(false, false);

    /** Returns why the class can't run on this storage, if it can't. */
    public Optional<String> problem(ActorType<?, ?> type) {
        if (!hasViews && type.state() != null && type.state().view() != null) {
            return Optional.of(lacksViews(type));
        }
        if (!hasEventLog && type.events() != null && type.events().logRetention() != null) {
            return Optional.of(lacksEventLog(type));
        }
        return Optional.empty();
    }

    public static String lacksViews(ActorType<?, ?> type) {
        return type.name() + " has a @View, which needs a journal with all of its states: PostgreSQL, or the journal"
                + " of a single process. Replicas don't support views";
    }

    public static String lacksEventLog(ActorType<?, ?> type) {
        return type.name() + " logs its events, which needs a PostgreSQL journal, or a simulation with a"
                + " MemoryJournal or a shared journal. Use one, or remove its @EventLog";
    }
}
