package dev.casty.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MembershipDigestTest {
    private static Rumor rumor(int number, MemberStatus status, int incarnation) {
        var peer = new Peer(SimulatedCluster.address(number), 31L * number);
        return new Rumor(peer, status, incarnation, number);
    }

    private static MembershipDigest of(List<Rumor> rumors) {
        var digests = new MembershipDigest();
        rumors.forEach(digests::add);
        return digests;
    }

    private static List<Rumor> alive(int nodes) {
        return IntStream.range(0, nodes)
                .mapToObj(each -> rumor(each, MemberStatus.ALIVE, 0))
                .toList();
    }

    @Test
    void digestsAreIndependentOfOrder() {
        for (int nodes : List.of(5, 500)) {
            var shuffled = new ArrayList<>(alive(nodes));
            Collections.shuffle(shuffled, new Random(1));
            var one = of(alive(nodes));
            var other = of(shuffled);
            assertThat(one.differences(other.toCompare())).isZero();
            assertThat(one.differences(other.total())).isZero();
        }
    }

    @Test
    void aLargeClustersDigestIdentifiesTheDifferingBucket() {
        var one = of(alive(500));
        var other = of(alive(500));
        other.remove(rumor(77, MemberStatus.ALIVE, 0));
        other.add(rumor(77, MemberStatus.ALIVE, 1));
        assertThat(one.differences(other.toCompare()))
                .isEqualTo(1L
                        << MembershipDigest.bucketOf(
                                rumor(77, MemberStatus.ALIVE, 0).peer()));
        assertThat(one.differences(other.total())).isEqualTo(MembershipDigest.ALL);
    }

    @Test
    void aSmallClustersDigestIsOneNumber() {
        assertThat(of(alive(32)).toCompare()).hasSize(1);
        assertThat(of(alive(33)).toCompare()).hasSize(MembershipDigest.BUCKETS);
    }

    @Test
    void digestsCoverOnlyLiveMembersAndIgnoreSuspicion() {
        var one = of(alive(3));
        var other = of(List.of(
                rumor(0, MemberStatus.SUSPECT, 0),
                rumor(1, MemberStatus.ALIVE, 0),
                rumor(2, MemberStatus.ALIVE, 0),
                rumor(3, MemberStatus.FAILED, 0),
                rumor(4, MemberStatus.LEFT, 0)));
        assertThat(one.total()).isEqualTo(other.total());
        other.remove(rumor(0, MemberStatus.SUSPECT, 0));
        assertThat(one.total()).isNotEqualTo(other.total());
    }

    @Test
    void aMalformedDigestDiffersInAllBuckets() {
        assertThat(of(alive(3)).differences(List.of())).isEqualTo(MembershipDigest.ALL);
        assertThat(of(alive(3)).differences(List.of(1L, 2L, 3L))).isEqualTo(MembershipDigest.ALL);
    }

    @Test
    void bucketsAreRoughlyBalanced() {
        var sizes = new int[MembershipDigest.BUCKETS];
        alive(6_400).forEach(each -> sizes[MembershipDigest.bucketOf(each.peer())]++);
        assertThat(IntStream.of(sizes)).allMatch(size -> size > 50 && size < 150);
    }
}
