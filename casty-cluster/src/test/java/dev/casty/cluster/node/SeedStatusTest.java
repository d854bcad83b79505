package dev.casty.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.ConnectFailure.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a starting node may consider itself the first node of its cluster. */
class SeedStatusTest {
    private static final NodeAddress SELF = new NodeAddress("shop-0", 7100);
    private static final NodeAddress ONE = new NodeAddress("shop-1", 7100);
    private static final NodeAddress OTHER = new NodeAddress("shop-2", 7100);

    private static SeedStatus search(List<NodeAddress> seeds, Kind one, Kind other) {
        var search = new SeedStatus(SELF, seeds);
        search.onConnectFailure(ONE, new ConnectFailure(one, "one"));
        search.onConnectFailure(OTHER, new ConnectFailure(other, "other"));
        return search;
    }

    private static SeedStatus seed(Kind one, Kind other) {
        return search(List.of(ONE, SELF, OTHER), one, other);
    }

    @Test
    void aSeedIsTheFirstIfNoOtherSeedIsListening() {
        assertThat(seed(Kind.NOT_LISTENING, Kind.NOT_LISTENING).isFirst()).isTrue();
        assertThat(seed(Kind.NOT_LISTENING, Kind.UNKNOWN_HOST).isFirst()).isFalse();
        assertThat(seed(Kind.NOT_LISTENING, Kind.UNKNOWN_HOST).isFirstOfThoseKnown())
                .isTrue();
        assertThat(seed(Kind.NO_RESPONSE, Kind.UNKNOWN_HOST).isFirstOfThoseKnown())
                .isFalse();
        assertThat(seed(Kind.NO_RESPONSE, Kind.UNKNOWN_HOST).mayBeFirst()).isTrue();
    }

    @Test
    void aSeedIsAloneInItsDomainOnlyIfDnsConfirmsIt() {
        var service = new NodeAddress("shop.svc", 7100);
        var search = firstPod("shop-1.shop.svc", Kind.UNKNOWN_HOST);
        assertThat(search.isAloneInDomain(service::equals)).isTrue();
        assertThat(search.isAloneInDomain(_ -> false)).isFalse();
    }

    @Test
    void aSeedIsNotAloneInItsDomainIfAnotherSeedHasAnAddress() {
        assertThat(List.of(Kind.NOT_LISTENING, Kind.NO_RESPONSE, Kind.REFUSED))
                .noneMatch(each -> firstPod("shop-1.shop.svc", each).isAloneInDomain(_ -> true));
    }

    @Test
    void aDomainProvesNothingAboutSeedsOutsideIt() {
        assertThat(List.of(firstPod("shop-1.other.svc", Kind.UNKNOWN_HOST), seed(Kind.UNKNOWN_HOST, Kind.UNKNOWN_HOST)))
                .noneMatch(each -> each.isAloneInDomain(_ -> true));
    }

    private static SeedStatus firstPod(String otherHost, Kind failure) {
        var self = new NodeAddress("shop-0.shop.svc", 7100);
        var other = new NodeAddress(otherHost, 7100);
        var search = new SeedStatus(self, List.of(self, other));
        search.onConnectFailure(other, new ConnectFailure(failure, "other"));
        return search;
    }

    @Test
    void aRejectedNodeIsNotTheFirst() {
        assertThat(seed(Kind.NOT_LISTENING, Kind.REFUSED).isFirst()).isFalse();
        assertThat(seed(Kind.NOT_LISTENING, Kind.REFUSED).mayBeFirst()).isFalse();
    }

    @Test
    void aNodeThatIsNotASeedIsNeverTheFirst() {
        var search = search(List.of(ONE, OTHER), Kind.NOT_LISTENING, Kind.NOT_LISTENING);
        assertThat(search.isFirst()).isFalse();
        assertThat(search.mayBeFirst()).isFalse();
    }

    @Test
    void aSeedMayBeAnAliasOfThisNode() {
        assertThat(search(List.of(ONE, OTHER), Kind.ITSELF, Kind.NOT_LISTENING).isFirst())
                .isTrue();
    }

    @Test
    void aSeedIsNotTheFirstUntilAllSeedsHaveBeenTried() {
        var search = new SeedStatus(SELF, List.of(ONE, SELF, OTHER));
        search.onConnectFailure(ONE, ConnectFailure.NOT_LISTENING);
        assertThat(search.isFirst()).isFalse();
        assertThat(search).hasToString("shop-1:7100: nothing is listening there; shop-2:7100: no response yet");
    }

    @Test
    void failuresOfAddressesThatAreNotSeedsAreIgnored() {
        var search = new SeedStatus(SELF, List.of(ONE, SELF));
        search.onConnectFailure(OTHER, new ConnectFailure(Kind.REFUSED, "another cluster"));
        search.onConnectFailure(ONE, ConnectFailure.NOT_LISTENING);
        assertThat(search.isFirst()).isTrue();
    }
}
