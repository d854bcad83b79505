package dev.casty.cluster.routing;

import dev.casty.cluster.simulated.LinkedNode;

/** Creates targets without an actor system. They can locate an actor and buffer messages, but not send remotely. */
final class TestTargets {
    private TestTargets() {}

    static NamedTarget named(String name, LinkedNode node, ActorLocator locator, long handoverNanos) {
        var loop = node.transport().loop();
        var context = new TargetContext(
                node.self(), null, null, loop, node.links(), null, null, null, null, locator, null, handoverNanos);
        return new NamedTarget(context, name, new NoActorType());
    }
}
