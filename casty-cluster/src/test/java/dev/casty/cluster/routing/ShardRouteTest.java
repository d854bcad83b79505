package dev.casty.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.spi.ActorType;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The other nodes never answer, so a barrier is reached only when its node is declared dead. */
class ShardRouteTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(scheduler);
    private final PeerLink former = here.to(here.another());
    private final PeerLink next = here.to(here.another());
    private final ActorType<?, ?> type = new NoActorType();
    private final TargetContext context = TestTargets.context(here, target -> {}, 10 * SECOND);
    private final ShardRoute shard = new ShardRoute(
            context, Shard.allShared().getFirst(), new TargetCache(context, new ReferenceQueue<>(), created -> {}));
    private final List<Object> handled = new ArrayList<>();

    private Route newRoute() {
        return new Route(new NamedTarget(context, "shared:/cart", type, null), shard);
    }

    private HostedActor cell() {
        return (HostedActor) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HostedActor.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "isTerminating" -> false;
                    case "deliverOrWait" -> handled.add(arguments[0]);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private void reachBarriersOf(PeerLink link) {
        scheduler.runUntil(SECOND);
        context.barriers().failed(link);
        scheduler.runUntil(2 * SECOND);
    }

    @Test
    void theRouteOpensToANewOwnerOnlyWhenTheFormerOneHasNoMessagesLeft() {
        shard.onOwnerFound(former, type);
        assertThat(shard.ownerFor(type)).isSameAs(former);

        shard.onOwnerFound(next, type);
        assertThat(shard.ownerFor(type)).isNull();

        reachBarriersOf(former);
        assertThat(shard.ownerFor(type)).isSameAs(next);
    }

    @Test
    void aDoubtClosesTheRouteUntilTheOwnerIsConfirmedAndNeedsNoBarrier() {
        shard.onOwnerFound(former, type);

        shard.doubt(former.peer());
        assertThat(shard.ownerFor(type)).isNull();

        shard.onOwnerFound(former, type);
        assertThat(shard.ownerFor(type)).isSameAs(former);
        assertThat(context.barriers().isEmpty()).isTrue();
    }

    @Test
    void theRouteStaysClosedForAClassThatTheOwnerMayLack() {
        shard.onOwnerFound(former, type);

        assertThat(shard.ownerFor(new NoActorType())).isNull();
    }

    @Test
    void localMessagesWaitForWhatWasSentOnTheShardsRouteButForwardedOnesPass() {
        shard.onOwnerFound(former, type);
        var cell = cell();
        shard.onActorFound(cell);
        var route = newRoute();

        route.buffer(null, "local");
        route.passOn(next, "forwarded", 1);
        route.found(cell, true);
        assertThat(handled).containsExactly("forwarded");

        reachBarriersOf(former);
        assertThat(handled).containsExactly("forwarded", "local");
    }

    @Test
    void aMessageThatWasSentWhileTheRouteClosedGetsItsOwnBarrier() {
        var route = newRoute();
        route.found(cell(), true);

        route.sentByShard(former);
        route.buffer(route.destination(), "next");
        scheduler.runUntil(SECOND / 2);
        assertThat(handled).isEmpty();

        reachBarriersOf(former);
        assertThat(handled).containsExactly("next");
    }

    @Test
    void sendersReturnToTheShardsRouteOnlyIfTheActorsRouteIsOpenToTheSameNode() {
        var route = newRoute();
        route.endBypass();
        assertThat(route.yieldTo(next)).isFalse();

        route.found(next, true);

        assertThat(route.yieldTo(former)).isFalse();
        assertThat(route.yieldTo(next)).isTrue();
        assertThat(route.destination()).isNull();
    }

    @Test
    void oneActorsBacklogPausesItsSendersLongBeforeItUsesUpTheNodesBudget() {
        var slow = newRoute();
        var resumed = new AtomicBoolean();
        slow.passOn(next, "large", RouteBuffer.MAX_FORWARDED_BYTES);

        assertThat(slow.waitIfBlocked(() -> resumed.set(true))).isTrue();
        assertThat(newRoute().waitIfBlocked(() -> {})).isFalse();
        assertThat(context.budget().isTight()).isFalse();

        slow.found(cell(), true);
        assertThat(resumed).isTrue();
    }

    @Test
    void theRoutesOfANodeShareOneBudget() {
        int half = (int) (ForwardingBudget.MAX_BYTES / 2);
        var first = newRoute();
        first.passOn(next, "first", half);
        assertThat(context.budget().isTight()).isTrue();
        assertThat(newRoute().passOn(next, "second", half)).isFalse();

        first.found(cell(), true);

        assertThat(context.budget().isTight()).isFalse();
        assertThat(newRoute().passOn(next, "third", half)).isTrue();
    }
}
