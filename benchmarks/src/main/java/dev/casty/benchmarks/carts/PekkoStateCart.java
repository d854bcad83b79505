package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.carts.PekkoCart.Command;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** A Pekko cart that stores its latest state instead of events, as a Casty actor does. */
final class PekkoStateCart extends DurableStateBehavior<Command, Long> {
    PekkoStateCart(EntityContext<Command> entity) {
        super(PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId()));
        Activations.increment();
    }

    @Override
    public Long emptyState() {
        return 0L;
    }

    @Override
    public CommandHandler<Command, Long> commandHandler() {
        return (items, command) -> command.quantity() == 0
                ? Effect().reply(command.replyTo(), items)
                : Effect().persist(items + command.quantity()).thenReply(command.replyTo(), total -> total);
    }
}
