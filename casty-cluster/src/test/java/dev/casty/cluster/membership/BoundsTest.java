package dev.casty.cluster.membership;

import static dev.casty.cluster.membership.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.SwimMessage.State;
import dev.casty.cluster.transport.Transport;
import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks that memory use and message sizes stay bounded under churn. */
class BoundsTest {
    private static final SwimSettings FORGETFUL = new SwimSettings(SECOND, SECOND / 2, 3, 5, 30 * SECOND);

    /** Enough restarts that most old processes have been forgotten. */
    private static final int RESTARTS = Math.max(30, Depth.scaled(300));

    @Test
    void deadMembersAreEventuallyForgotten() {
        var cluster = new SimulatedCluster(1, FORGETFUL).startAll(5);
        for (int times = 0; times < RESTARTS; times++) {
            cluster.kill(1);
            cluster.start(1, 0);
            cluster.run(10);
        }
        cluster.run(100);
        assertThat(cluster.agrees()).isTrue();
        int[] most = {0};
        cluster.onSend((node, message) -> most[0] =
                Math.max(most[0], message instanceof State ? message.rumors().size() : 0));
        cluster.start(7, 0);
        cluster.run(10);
        assertThat(most[0]).isEqualTo(6);
    }

    @Test
    void theNumberOfRememberedDeadMembersIsBounded() {
        var recorder = new RecordingEffects();
        var self = new Peer(SimulatedCluster.address(0), 1);
        var friend = new Peer(SimulatedCluster.address(1), 2);
        var swim = new Swim(self, SimulatedCluster.SETTINGS, new SplittableRandom(1), recorder, 0);
        for (int uid = 10; uid < 10 + 2 * MembershipList.MAX_GONE; uid++) {
            var peer = new Peer(SimulatedCluster.address(2), uid);
            var news = List.of(
                    new Rumor(peer, MemberStatus.ALIVE, 0, peer.uid()),
                    new Rumor(peer, MemberStatus.LEFT, 0, peer.uid()));
            swim.receive(new SwimMessage.Gossip(friend, news), 0);
        }
        swim.tick(swim.nextDeadline());
        recorder.sent();
        swim.receive(new State(friend, MembershipDigest.ALL, List.of()), SECOND);
        long told = recorder.sent(State.class, friend).stream()
                .mapToLong(each -> each.rumors().size())
                .sum();
        assertThat(told).isEqualTo(MembershipList.MAX_GONE + 2);
    }

    @Test
    @Slow
    void rumorsPerMessageAreBounded() {
        var cluster = SimulatedCluster.seeded(1);
        cluster.onSend((node, message) -> assertThat(message.rumors())
                .hasSizeLessThanOrEqualTo(
                        message instanceof State
                                ? AntiEntropy.MAX_RUMORS_PER_MESSAGE
                                : DisseminationBuffer.MAX_PER_MESSAGE + 1));
        for (int number = 0; number < AntiEntropy.MAX_RUMORS_PER_MESSAGE + 20; number++) {
            cluster.start(number, 0);
        }
        cluster.run(40);
        assertThat(cluster.agrees()).isTrue();
    }

    @Test
    void aStateFitsIntoAFrameEvenWithTheLongestHostNames() {
        var host = "n".repeat(255);
        var peer = new Peer(new NodeAddress(host, 65_535), Long.MAX_VALUE);
        var rumor = new Rumor(peer, MemberStatus.LEFT, Integer.MAX_VALUE, Long.MAX_VALUE);
        var state = new State(
                peer, MembershipDigest.ALL, java.util.Collections.nCopies(AntiEntropy.MAX_RUMORS_PER_MESSAGE, rumor));
        assertThat(MessageSize.of(state)).isBetween(Transport.MAX_FRAME / 2, Transport.MAX_FRAME * 2 / 3);
    }
}
