package dev.casty.spi;

import dev.casty.ActorSpec;
import dev.casty.Mailbox;
import dev.casty.Supervision;

/**
 * The type and settings of an actor, without its constructor arguments, scope and passivation timeout.
 *
 * @since 0.1.0
 */
public record ActorPlan(
        ActorType<?, ?> type, Supervision supervision, Mailbox mailbox, int stashCapacity, boolean durable) {
    private static final Mailbox UNBOUNDED = Mailbox.unbounded();

    /** Returns the plan that results from the class's annotations and the defaults. */
    static ActorPlan of(ActorType<?, ?> type) {
        return new ActorPlan(type, type.supervision(), UNBOUNDED, ActorSpec.DEFAULT_STASH_CAPACITY, type.durable());
    }

    /** Returns a copy with this supervision policy. */
    public ActorPlan supervision(Supervision changed) {
        return new ActorPlan(type, changed, mailbox, stashCapacity, durable);
    }

    /** Returns a copy with this mailbox configuration. */
    public ActorPlan mailbox(Mailbox changed) {
        return new ActorPlan(type, supervision, changed, stashCapacity, durable);
    }

    /** Returns a copy with this stash capacity. */
    public ActorPlan stashCapacity(int changed) {
        return new ActorPlan(type, supervision, mailbox, changed, durable);
    }

    /** Returns a copy with persistence turned on or off. */
    public ActorPlan durable(boolean changed) {
        return new ActorPlan(type, supervision, mailbox, stashCapacity, changed);
    }
}
