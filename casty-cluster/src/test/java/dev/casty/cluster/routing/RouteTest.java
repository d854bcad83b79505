package dev.casty.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.PendingAsk;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RouteTest {
    private static final long SECOND = 1_000_000_000;
    private static final long HANDOVER = 10 * SECOND;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final PeerLink sender = here.to(here.another());
    private final NamedTarget target = TestTargets.named("cart", here, this::locate, HANDOVER);
    private final List<Object> handled = new ArrayList<>();
    private int lookups;

    private void locate(NamedTarget located) {
        lookups++;
    }

    /** Returns an actor that is passivated after the given number of messages, and bounces the rest. */
    private HostedActor leavingAfter(int messages) {
        int last = handled.size() + messages;
        return (HostedActor) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HostedActor.class}, (proxy, method, arguments) -> {
                    switch (method.getName()) {
                        case "isTerminating" -> {
                            return handled.size() >= last;
                        }
                        case "deliverOrWait" -> {
                            if (handled.size() < last) {
                                handled.add(arguments[0]);
                            } else {
                                target.forward(arguments[0]);
                            }
                            return true;
                        }
                        case "enqueueBarrier" -> {
                            ((Barrier) arguments[0]).reach();
                            return null;
                        }
                        case "equals" -> {
                            return proxy == arguments[0];
                        }
                        default -> throw new UnsupportedOperationException(method.getName());
                    }
                });
    }

    /** Simulates a cycle: a barrier that is sent to this actor is never reached. */
    private HostedActor withoutProgress() {
        return (HostedActor) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HostedActor.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "isTerminating" -> false;
                    case "enqueueBarrier" -> null;
                    case "deliverOrWait" -> true;
                    case "equals" -> proxy == arguments[0];
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    @Test
    void aCycleOfBarriersIsBrokenAtItsDeadlineAlthoughAnEarlierTimerIsRunning() {
        var place = withoutProgress();
        target.forwardInbound(sender, "starts the timer", 0);
        target.found(place);
        agenda.runUntil(SECOND);
        target.invalidate(place);
        target.forwardInbound(sender, new Barrier(() -> handled.add("released")), 0);

        agenda.runUntil(HANDOVER + SECOND / 2);
        assertThat(handled).isEmpty();
        agenda.runUntil(HANDOVER + 2 * SECOND);
        assertThat(handled).containsExactly("released");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void messagesThatBounceOffAPassivatingActorKeepTheirOrder() {
        var sent = List.<Object>of("one", "two", "three", "four", "five");
        sent.forEach(target::deliver);
        for (int run = 0; run < sent.size(); run++) {
            target.found(leavingAfter(run == 0 ? 2 : 1));
            agenda.runUntil((run + 1) * SECOND);
        }
        assertThat(handled).isEqualTo(sent);
    }

    /** The barrier that this node sent to the previous owner comes back, and must not wait for itself. */
    @Test
    void forwardedMessagesReachAnActorThatStopsRightAfterMovingHere() {
        var moving = sharedTargetAt(here.another());
        moving.found(leavingAfter(1));
        moving.deliver("local");
        handled.add("stops");

        moving.forwardInbound(sender, "forwarded", 0);
        moving.forwardInbound(sender, new Barrier(() -> handled.add("reached")), 0);
        moving.found(leavingAfter(10));
        agenda.runUntil(SECOND);

        assertThat(handled).containsExactly("stops", "forwarded", "reached");
    }

    @Test
    void aReturningBarrierDoesNotReactivateAStoppedActor() {
        var moving = sharedTargetAt(here.another());
        moving.found(leavingAfter(1));
        handled.add("stops");

        moving.forwardInbound(sender, new Barrier(() -> handled.add("reached")), 0);
        agenda.runUntil(SECOND);

        assertThat(handled).containsExactly("stops", "reached");
        assertThat(lookups).isZero();
    }

    @Test
    void aForwardedBarrierWaitsForThePreviousOwnerIfTheActorHasNotBeenHere() {
        var previous = here.another();
        var moving = sharedTargetAt(previous);
        moving.invalidate(here.to(previous));

        moving.forwardInbound(sender, new Barrier(() -> handled.add("reached")), 0);
        agenda.runUntil(SECOND);

        assertThat(handled).isEmpty();
    }

    @Test
    void aNodesMessagesWaitForThoseThatWereForwardedBeforeTheActorMovedBackHere() {
        var previous = here.another();
        var moving = afterForwarding(sender, previous);
        var cell = leavingAfter(10);
        moving.found(cell);
        assertThat(moving.route().hasOlderMessages(cell)).isTrue();

        moving.forwardInbound(sender, "second", 0);
        moving.forwardInbound(sender, new Barrier(() -> handled.add("reached")), 0);
        moving.forwardInbound(here.to(here.another()), "unrelated", 0);
        moving.forwardInbound(here.to(previous), "first", 0);
        agenda.runUntil(SECOND);
        assertThat(handled).containsExactly("unrelated", "first");

        moving.context.barriers().failed(here.to(previous));
        agenda.runUntil(2 * SECOND);
        assertThat(handled).containsExactly("unrelated", "first", "second", "reached");
        assertThat(moving.route().hasOlderMessages(cell)).isFalse();
    }

    @Test
    void anAskThatWaitsForForwardedMessagesFailsUnprocessedIfTheyDoNotReturnInTime() {
        var moving = afterForwarding(sender, here.another());
        moving.found(leavingAfter(10));
        var failures = new ArrayList<AskException>();

        moving.forwardInbound(sender, askFailingInto(failures), 0);
        agenda.runUntil(HANDOVER - SECOND);
        assertThat(failures).isEmpty();
        agenda.runUntil(HANDOVER + SECOND);

        assertThat(handled).isEmpty();
        assertThat(failures).singleElement().satisfies(failure -> {
            assertThat(failure).hasMessageContaining("earlier messages have not reached it");
            assertThat(failure.mayHaveBeenProcessed()).isFalse();
        });
    }

    private PendingAsk askFailingInto(List<AskException> failures) {
        return (PendingAsk) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PendingAsk.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "isDone" -> !failures.isEmpty();
                    case "delivery" -> null;
                    case "fail" -> failures.add(((AskFailure) arguments[0]).toException());
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    /** Such a node may have owned the actor since, and may be passing on this node's own barrier. */
    @Test
    void aNodeDoesNotWaitIfItsBarrierHasFollowedItsForwardedMessages() {
        var moving = afterForwarding(sender, here.another());
        moving.forwardInbound(sender, new Barrier(() -> {}), 0);
        moving.found(leavingAfter(10));

        moving.forwardInbound(sender, "second", 0);

        assertThat(handled).containsExactly("second");
    }

    @Test
    void thePreviousOwnerDoesNotWaitForTheBarrierThatItPassesOn() {
        var previous = here.another();
        var moving = afterForwarding(here.to(previous), previous);
        moving.found(leavingAfter(10));

        moving.forwardInbound(here.to(previous), "bounced", 0);

        assertThat(handled).containsExactly("bounced");
    }

    /** Returns a target that has forwarded an element to its owner. That is a command, which needs no codec. */
    private NamedTarget afterForwarding(PeerLink from, LinkedNode owner) {
        var shared = sharedTargetAt(owner);
        shared.forwardStop(from);
        return shared;
    }

    /** Returns a target whose route leads to a node that never confirms a barrier. */
    private NamedTarget sharedTargetAt(LinkedNode owner) {
        var shared = TestTargets.named("shared:/cart", here, this::locate, HANDOVER);
        shared.found(here.to(owner));
        return shared;
    }

    @Test
    void aBarrierThatFollowsNoMessageDoesNotActivateTheActor() {
        target.forwardInbound(sender, new Barrier(() -> handled.add("reached")), 0);
        agenda.runUntil(SECOND);

        assertThat(handled).containsExactly("reached");
        assertThat(lookups).isZero();
    }

    @Test
    void aBarrierWaitsForTheMessageThatItFollows() {
        target.forwardInbound(sender, "message", 0);
        target.forwardInbound(sender, new Barrier(() -> handled.add("reached")), 0);
        agenda.runUntil(SECOND);
        assertThat(handled).isEmpty();

        target.found(leavingAfter(2));

        assertThat(handled).containsExactly("message", "reached");
    }

    @Test
    void theForwardedMessagesThatWaitAreBoundedInBytes() {
        int half = (int) (ForwardingBudget.MAX_BYTES / 2) - 1000;
        var route = target.route();
        assertThat(List.of("first", "second", "third"))
                .filteredOn(each -> route.passOn(sender, each, half))
                .containsExactly("first", "second");

        route.found(leavingAfter(10), true);
        assertThat(route.passOn(sender, "fourth", half)).isTrue();
        assertThat(handled).containsExactly("first", "second", "fourth");
    }

    @Test
    void aTargetThatHasSentOutlivesItsRefsForAtMostTwoPeriods() {
        var recent = new RecentTargets(here.transport().loop(), HANDOVER);
        var sender = TestTargets.named("other", here, this::locate, HANDOVER);
        var weak = new WeakReference<>(sender);
        recent.retain(sender, false);
        sender = null;

        agenda.runUntil(HANDOVER + SECOND);
        System.gc();
        assertThat(weak.refersTo(null)).isFalse();

        agenda.runUntil(2 * HANDOVER + SECOND);
        System.gc();
        assertThat(weak.refersTo(null)).isTrue();
        Reference.reachabilityFence(recent);
    }
}
