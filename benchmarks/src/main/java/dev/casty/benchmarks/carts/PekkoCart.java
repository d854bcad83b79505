package dev.casty.benchmarks.carts;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An event-sourced cart. Its events and state are {@code Long} values, for which Pekko has a fast serializer. */
final class PekkoCart extends EventSourcedBehavior<PekkoCart.Command, Long, Long> {
    private static final int EVENTS_PER_SNAPSHOT = 100;
    private static final int KEPT_SNAPSHOTS = 2;

    /** Adds items and replies with the total. A quantity of 0 only reads. */
    record Command(long quantity, ActorRef<Long> replyTo) {}

    PekkoCart(EntityContext<Command> entity) {
        super(PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId()));
        Activations.increment();
    }

    @Override
    public Long emptyState() {
        return 0L;
    }

    @Override
    public CommandHandler<Command, Long, Long> commandHandler() {
        return (items, command) -> command.quantity() == 0
                ? Effect().reply(command.replyTo(), items)
                : Effect().persist(command.quantity()).thenReply(command.replyTo(), total -> total);
    }

    @Override
    public EventHandler<Long, Long> eventHandler() {
        return Long::sum;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, KEPT_SNAPSHOTS);
    }
}
