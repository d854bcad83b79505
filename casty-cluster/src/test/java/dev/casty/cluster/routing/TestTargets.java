package dev.casty.cluster.routing;

import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.messaging.RemoteBarriers;
import dev.casty.cluster.simulated.LinkedNode;

/** Creates targets without an actor system. They can locate an actor and buffer messages, but send only barriers. */
final class TestTargets {
    private TestTargets() {}

    static NamedTarget named(String name, LinkedNode node, ActorLocator locator, long handoverNanos) {
        return new NamedTarget(context(node, locator, handoverNanos), name, new NoActorType(), null);
    }

    static TargetContext context(LinkedNode node, ActorLocator locator, long handoverNanos) {
        var loop = node.transport().loop();
        return new TargetContext(
                node.self(),
                null,
                null,
                loop,
                node.links(),
                null,
                null,
                new MessageLimits(1000),
                null,
                null,
                new RemoteBarriers(),
                null,
                null,
                locator,
                null,
                new PendingReactivations(loop),
                new ForwardingBudget(),
                handoverNanos);
    }
}
