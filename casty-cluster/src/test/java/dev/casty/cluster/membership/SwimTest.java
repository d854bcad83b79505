package dev.casty.cluster.membership;

import static dev.casty.cluster.membership.SimulatedCluster.SECOND;
import static dev.casty.cluster.membership.SimulatedCluster.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.MemberEvent.Kind;
import dev.casty.cluster.membership.SwimMessage.Ack;
import dev.casty.cluster.membership.SwimMessage.Compare;
import dev.casty.cluster.membership.SwimMessage.Gossip;
import dev.casty.cluster.membership.SwimMessage.Nack;
import dev.casty.cluster.membership.SwimMessage.Ping;
import dev.casty.cluster.membership.SwimMessage.PingRequest;
import dev.casty.cluster.membership.SwimMessage.State;
import dev.casty.cluster.membership.SwimMessage.WrongPeer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests how a single node reacts to individual messages. */
class SwimTest {
    private static final Peer SELF = peer(0);
    private static final Peer FRIEND = peer(1);
    private static final Peer OTHER = peer(2);
    private static final Peer THIRD = peer(3);

    private final RecordingEffects recorder = new RecordingEffects();
    private final Swim swim = new Swim(SELF, SETTINGS, new SplittableRandom(1), recorder, 0);

    private static Peer peer(int number) {
        return new Peer(SimulatedCluster.address(number), 100 + number);
    }

    private static Rumor rumor(Peer peer, MemberStatus status, int incarnation) {
        return new Rumor(peer, status, incarnation, FRIEND.uid());
    }

    private void hear(long now, Rumor... rumors) {
        swim.receive(new Gossip(FRIEND, List.of(rumors)), now);
    }

    /** Advances time, firing timers as the event loop would. */
    private void pass(long until) {
        while (swim.nextDeadline() <= until) {
            swim.tick(swim.nextDeadline());
        }
    }

    private void fail(Peer peer) {
        hear(1, rumor(peer, MemberStatus.SUSPECT, 0));
        pass(3 * SECOND);
        hear(3 * SECOND, rumor(peer, MemberStatus.FAILED, 0));
        hear(3 * SECOND + SETTINGS.pingTimeoutNanos(), rumor(peer, MemberStatus.FAILED, 0));
    }

    private void meetAll() {
        hear(0, rumor(OTHER, MemberStatus.ALIVE, 0), rumor(THIRD, MemberStatus.ALIVE, 0));
        recorder.changes();
    }

    private List<Peer> members() {
        return swim.members();
    }

    // ---- membership

    @Test
    void theSenderOfAMessageBecomesAMember() {
        hear(0);
        assertThat(recorder.changes()).containsExactly(new MembershipChange(Kind.JOINED, FRIEND));
        assertThat(members()).containsExactlyInAnyOrder(SELF, FRIEND);
    }

    @Test
    void aSuspectIsAMember() {
        hear(0, rumor(OTHER, MemberStatus.SUSPECT, 3));
        assertThat(recorder.changes()).contains(new MembershipChange(Kind.JOINED, OTHER));
    }

    @Test
    void anUnknownPeerIsNotReportedAsDead() {
        hear(0, rumor(OTHER, MemberStatus.FAILED, 0), rumor(THIRD, MemberStatus.LEFT, 0));
        assertThat(recorder.changes()).containsExactly(new MembershipChange(Kind.JOINED, FRIEND));
    }

    @Test
    void rumorsAboutAnEarlierIncarnationAreIgnored() {
        hear(0, rumor(OTHER, MemberStatus.ALIVE, 5), rumor(THIRD, MemberStatus.ALIVE, 0));
        hear(1, rumor(OTHER, MemberStatus.LEFT, 4));
        assertThat(members()).contains(OTHER);
    }

    @Test
    void leavingIsFinal() {
        meetAll();
        hear(1, rumor(OTHER, MemberStatus.LEFT, 0));
        hear(2, rumor(OTHER, MemberStatus.ALIVE, 7), rumor(OTHER, MemberStatus.FAILED, 8));
        assertThat(recorder.changes()).containsExactly(new MembershipChange(Kind.LEFT, OTHER));
    }

    @Test
    void aNodeIgnoresItsOwnMessages() {
        swim.receive(new Ping(SELF, SELF, 1, List.of()), 0);
        swim.receive(new Compare(SELF, List.of(0L), List.of()), 0);
        assertThat(recorder.sent()).isEmpty();
        assertThat(members()).containsExactly(SELF);
    }

    // ---- suspicion

    @Test
    void aNodeRefutesASuspicion() {
        swim.receive(new Ping(FRIEND, SELF, 1, List.of(rumor(SELF, MemberStatus.SUSPECT, 0))), 0);
        assertThat(recorder.sent(Ack.class, FRIEND).getFirst().rumors())
                .contains(new Rumor(SELF, MemberStatus.ALIVE, 1, SELF.uid()));
    }

    @Test
    void aRefutationIsRepeatedForAPeerThatMissedIt() {
        swim.receive(new Ping(FRIEND, SELF, 1, List.of(rumor(SELF, MemberStatus.SUSPECT, 0))), 0);
        for (int i = 0; i < 50; i++) {
            swim.receive(new Ping(FRIEND, SELF, 2 + i, List.of()), 1);
        }
        recorder.sent();
        swim.receive(new Ping(FRIEND, SELF, 99, List.of(rumor(SELF, MemberStatus.SUSPECT, 0))), 2);
        assertThat(recorder.sent(Ack.class, FRIEND).getFirst().rumors())
                .containsExactly(new Rumor(SELF, MemberStatus.ALIVE, 1, SELF.uid()));
    }

    @Test
    void aMessageToASuspectCarriesTheSuspicionFirst() {
        meetAll();
        hear(0, rumor(OTHER, MemberStatus.SUSPECT, 0));
        for (int i = 4; i < 40; i++) {
            hear(0, rumor(peer(i), MemberStatus.ALIVE, 0));
        }
        recorder.sent();
        swim.receive(new Ping(OTHER, SELF, 1, List.of()), 1);
        var rumors = recorder.sent(Ack.class, OTHER).getFirst().rumors();
        assertThat(rumors.getFirst()).isEqualTo(rumor(OTHER, MemberStatus.SUSPECT, 0));
        assertThat(rumors).hasSize(DisseminationBuffer.MAX_PER_MESSAGE + 1).doesNotHaveDuplicates();
    }

    @Test
    void anUnexpectedDeathBecomesASuspicionAndTriggersOnePing() {
        meetAll();
        recorder.sent();
        hear(1, rumor(OTHER, MemberStatus.FAILED, 0));
        hear(2, rumor(OTHER, MemberStatus.FAILED, 0));
        assertThat(recorder.sent(Ping.class, OTHER))
                .singleElement()
                .satisfies(ping -> assertThat(ping.rumors()).contains(rumor(OTHER, MemberStatus.SUSPECT, 0)));
        assertThat(recorder.changes()).isEmpty();
        hear(3, rumor(OTHER, MemberStatus.ALIVE, 1));
        pass(59 * SECOND / 10);
        assertThat(recorder.changes()).doesNotContain(new MembershipChange(Kind.FAILED, OTHER));
    }

    @Test
    void aDeathIsNotAcceptedBeforeThePingTimesOut() {
        meetAll();
        hear(1, rumor(OTHER, MemberStatus.SUSPECT, 0));
        pass(3 * SECOND);
        recorder.sent();
        hear(3 * SECOND, rumor(OTHER, MemberStatus.FAILED, 0));
        hear(3 * SECOND + 1, rumor(OTHER, MemberStatus.FAILED, 0));
        assertThat(recorder.sent(Ping.class, OTHER)).hasSize(1);
        assertThat(recorder.changes()).isEmpty();
    }

    @Test
    void aDeathIsAcceptedOnceTheSuspectCouldHaveRefutedIt() {
        meetAll();
        fail(OTHER);
        assertThat(recorder.changes()).containsExactly(new MembershipChange(Kind.FAILED, OTHER));
    }

    @Test
    void aDeadPeerRecoversWithANewIncarnation() {
        meetAll();
        fail(OTHER);
        hear(4 * SECOND, rumor(OTHER, MemberStatus.ALIVE, 0));
        assertThat(members()).doesNotContain(OTHER);
        hear(5 * SECOND, rumor(OTHER, MemberStatus.ALIVE, 1));
        assertThat(recorder.changes())
                .containsExactly(new MembershipChange(Kind.FAILED, OTHER), new MembershipChange(Kind.RECOVERED, OTHER));
    }

    // ---- refused connections

    @Test
    void aRefusedConnectionConfirmsASuspicion() {
        meetAll();
        swim.refused(OTHER.address(), 1);
        assertThat(recorder.changes()).isEmpty();
        hear(2, rumor(OTHER, MemberStatus.SUSPECT, 0));
        swim.refused(OTHER.address(), 3);
        assertThat(recorder.changes()).containsExactly(new MembershipChange(Kind.FAILED, OTHER));
    }

    /** Poor local health multiplies timeouts by up to nine, but a refused connection is a definite answer. */
    @Test
    void aRefusingPeerIsDeclaredDeadQuicklyDespitePoorLocalHealth() {
        hear(0, rumor(OTHER, MemberStatus.ALIVE, 0));
        for (int incarnation = 0; incarnation < 8; incarnation++) {
            hear(0, rumor(SELF, MemberStatus.SUSPECT, incarnation));
        }
        pass(SECOND);
        recorder.sent().forEach(each -> answer(each, SECOND));
        long killed = SECOND + 1;
        swim.refused(OTHER.address(), killed);
        while (members().contains(OTHER)) {
            long now = swim.nextDeadline();
            swim.tick(now);
            recorder.sent().forEach(each -> answer(each, now));
            assertThat(now - killed).isLessThan(3 * SECOND);
        }
    }

    private void answer(RecordingEffects.Sent sent, long now) {
        if (sent.message() instanceof Ping ping && ping.to().equals(FRIEND)) {
            swim.receive(new Ack(FRIEND, ping.number(), List.of()), now);
        } else if (now > SECOND && sent.to().equals(OTHER.address())) {
            swim.refused(OTHER.address(), now);
        }
    }

    @Test
    void aSuccessorAtTheSameAddressProvesThatAPeerIsDead() {
        meetAll();
        var successor = new Peer(OTHER.address(), 77);
        swim.receive(new WrongPeer(successor, OTHER, List.of()), 1);
        assertThat(recorder.changes())
                .containsExactly(
                        new MembershipChange(Kind.JOINED, successor), new MembershipChange(Kind.FAILED, OTHER));
        swim.receive(new WrongPeer(successor, THIRD, List.of()), 2);
        assertThat(members()).contains(THIRD);
    }

    @Test
    void aPingForAPredecessorIsAnsweredWithWrongPeer() {
        var predecessor = new Peer(SELF.address(), 66);
        swim.receive(new Ping(FRIEND, predecessor, 1, List.of()), 0);
        assertThat(recorder.sent(WrongPeer.class, FRIEND))
                .singleElement()
                .extracting(WrongPeer::intended)
                .isEqualTo(predecessor);
    }

    // ---- indirect pings

    @Test
    void aLateAckOfAnIndirectPingIsStillForwarded() {
        meetAll();
        recorder.sent();
        swim.receive(new PingRequest(FRIEND, OTHER, 7, List.of()), 0);
        var ping = recorder.sent(Ping.class, OTHER).getFirst();
        swim.tick(SECOND / 2);
        assertThat(recorder.sent(Nack.class, FRIEND)).extracting(Nack::number).containsExactly(7L);
        swim.receive(new Ack(OTHER, ping.number(), List.of()), SECOND * 6 / 10);
        assertThat(recorder.sent(Ack.class, FRIEND)).extracting(Ack::number).containsExactly(7L);
        swim.receive(new Ack(OTHER, ping.number(), List.of()), SECOND * 7 / 10);
        assertThat(recorder.sent(Ack.class, FRIEND)).isEmpty();
    }

    @Test
    void aRefusedConnectionTriggersAnImmediateNack() {
        meetAll();
        swim.receive(new PingRequest(FRIEND, OTHER, 7, List.of()), 0);
        recorder.sent();
        swim.refused(OTHER.address(), 1);
        assertThat(recorder.sent(Nack.class, FRIEND)).extracting(Nack::number).containsExactly(7L);
    }

    @Test
    void indirectPingsAreBounded() {
        meetAll();
        recorder.sent();
        for (int i = 0; i < 10_000; i++) {
            swim.receive(new PingRequest(FRIEND, OTHER, i, List.of()), 0);
        }
        assertThat(recorder.sent(Ping.class, OTHER)).hasSize(256);
        pass(2 * SECOND);
        recorder.sent();
        swim.receive(new PingRequest(FRIEND, OTHER, 1, List.of()), 2 * SECOND);
        assertThat(recorder.sent(Ping.class, OTHER)).hasSize(1);
    }

    // ---- anti-entropy

    private static List<Long> digestsOf(Peer... peers) {
        var digests = new MembershipDigest();
        for (var each : peers) {
            digests.add(rumor(each, MemberStatus.ALIVE, 0));
        }
        return digests.toCompare();
    }

    @Test
    void anEqualDigestGetsNoResponse() {
        hear(0);
        recorder.sent();
        swim.receive(new Compare(FRIEND, digestsOf(SELF, FRIEND), List.of()), 1);
        assertThat(recorder.sent()).isEmpty();
    }

    @Test
    void aDifferentDigestTriggersAStateExchange() {
        hear(0);
        recorder.sent();
        swim.receive(new Compare(FRIEND, digestsOf(SELF, FRIEND, THIRD), List.of()), 1);
        assertThat(recorder.sent(State.class, FRIEND)).singleElement().satisfies(state -> {
            assertThat(state.wanted()).isEqualTo(MembershipDigest.ALL);
            assertThat(state.rumors()).extracting(Rumor::peer).containsExactlyInAnyOrder(SELF, FRIEND);
        });
    }

    @Test
    void onlyDifferingBucketsAreExchanged() {
        var digests = new MembershipDigest();
        digests.add(rumor(SELF, MemberStatus.ALIVE, 0));
        digests.add(rumor(FRIEND, MemberStatus.ALIVE, 0));
        for (int i = 4; i < 500; i++) {
            hear(0, rumor(peer(i), MemberStatus.ALIVE, 0));
            digests.add(rumor(peer(i), MemberStatus.ALIVE, 0));
        }
        digests.add(rumor(OTHER, MemberStatus.ALIVE, 0));
        recorder.sent();
        swim.receive(new Compare(FRIEND, digests.toCompare(), List.of()), 1);
        assertThat(recorder.sent(State.class, FRIEND)).singleElement().satisfies(state -> {
            assertThat(state.wanted()).isEqualTo(1L << MembershipDigest.bucketOf(OTHER));
            assertThat(state.rumors()).hasSizeBetween(1, 30);
        });
    }

    @Test
    void aDeadPeerLearnsOfItsDeathThroughAntiEntropy() {
        meetAll();
        fail(OTHER);
        recorder.sent();
        swim.receive(new Compare(OTHER, digestsOf(SELF, FRIEND, THIRD), List.of()), 4 * SECOND);
        assertThat(recorder.sent(State.class, OTHER).getFirst().rumors())
                .contains(rumor(OTHER, MemberStatus.FAILED, 0));
    }
}
