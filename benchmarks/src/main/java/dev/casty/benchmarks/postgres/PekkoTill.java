package dev.casty.benchmarks.postgres;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The Pekko equivalent of {@link Till}, with one event per amount. */
final class PekkoTill extends EventSourcedBehavior<PekkoTill.Take, Long, Long> {
    record Take(long amount, ActorRef<Long> replyTo) {}

    PekkoTill(String name) {
        super(PersistenceId.ofUniqueId(name));
    }

    @Override
    public Long emptyState() {
        return 0L;
    }

    @Override
    public CommandHandler<Take, Long, Long> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(Take.class, take -> Effect().persist(take.amount()).thenReply(take.replyTo(), sum -> sum))
                .build();
    }

    @Override
    public EventHandler<Long, Long> eventHandler() {
        return (sum, amount) -> sum + amount;
    }
}
