package dev.casty.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ProbeOrderTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final ProbeOrder order = new ProbeOrder(random);

    private static Peer peer(int number) {
        return new Peer(SimulatedCluster.address(number), number);
    }

    private List<Peer> round(int turns) {
        var round = new ArrayList<Peer>();
        for (int turn = 0; turn < turns; turn++) {
            round.add(order.next().orElseThrow());
        }
        return round;
    }

    @Test
    void eachPeerIsProbedOncePerRoundInAChangingOrder() {
        for (int number = 0; number < 20; number++) {
            order.add(peer(number));
        }
        var orders = new HashSet<List<Peer>>();
        for (int rounds = 0; rounds < 10; rounds++) {
            var round = round(20);
            assertThat(round).doesNotHaveDuplicates();
            orders.add(round);
        }
        assertThat(orders).hasSize(10);
    }

    @Test
    void aStableMemberIsProbedWithinTwoRoundsDespiteChurn() {
        Map<Peer, Integer> waiting = new HashMap<>();
        for (int number = 0; number < 10; number++) {
            order.add(peer(number));
            waiting.put(peer(number), 0);
        }
        for (int turn = 10; turn < 10_000; turn++) {
            var gone = new ArrayList<>(waiting.keySet()).get(random.nextInt(10));
            order.remove(gone);
            waiting.remove(gone);
            order.add(peer(turn));
            waiting.put(peer(turn), 0);
            waiting.replaceAll((peer, turns) -> turns + 1);
            waiting.put(order.next().orElseThrow(), 0);
            // Two rounds, plus the turns of peers that joined meanwhile.
            assertThat(waiting.values()).allMatch(turns -> turns < 30);
        }
    }

    @Test
    void removingAPeerSkipsNoOther() {
        for (int number = 0; number < 10; number++) {
            order.add(peer(number));
        }
        var had = new ArrayList<>(round(4));
        var waiting = new ArrayList<>(order.all());
        waiting.removeAll(had);
        order.remove(had.getFirst());
        order.remove(waiting.removeFirst());
        assertThat(round(5)).containsExactlyInAnyOrderElementsOf(waiting);
    }

    @Test
    void samplesAreRandomAndMatchTheFilter() {
        for (int number = 0; number < 30; number++) {
            order.add(peer(number));
        }
        var met = new HashSet<Peer>();
        for (int i = 0; i < 1_000; i++) {
            var some = order.sample(3, each -> each.uid() % 2 == 0);
            assertThat(some).hasSize(3).doesNotHaveDuplicates().allMatch(each -> each.uid() % 2 == 0);
            met.addAll(some);
        }
        assertThat(met).hasSize(15);
        assertThat(order.sample(100, _ -> true)).hasSize(30);
    }

    @Test
    void anEmptyOrderHasNoNextPeer() {
        assertThat(order.next()).isEmpty();
        assertThat(order.sample(3, _ -> true)).isEmpty();
        order.add(peer(1));
        order.remove(peer(1));
        assertThat(order.next()).isEmpty();
        assertThat(order.size()).isZero();
    }
}
