package dev.casty.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.Unreached;
import dev.casty.cluster.transport.Unreached.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a starting node may consider itself the first node of its cluster. */
class SeedSearchTest {
    private static final NodeAddress SELF = new NodeAddress("shop-0", 7100);
    private static final NodeAddress ONE = new NodeAddress("shop-1", 7100);
    private static final NodeAddress OTHER = new NodeAddress("shop-2", 7100);

    private static SeedSearch search(List<NodeAddress> seeds, Kind one, Kind other) {
        var search = new SeedSearch(SELF, seeds);
        search.unreached(ONE, new Unreached(one, "one"));
        search.unreached(OTHER, new Unreached(other, "other"));
        return search;
    }

    private static SeedSearch seed(Kind one, Kind other) {
        return search(List.of(ONE, SELF, OTHER), one, other);
    }

    @Test
    void aSeedIsTheFirstIfNoOtherSeedIsListening() {
        assertThat(seed(Kind.NOBODY, Kind.NOBODY).isFirst()).isTrue();
        assertThat(seed(Kind.NOBODY, Kind.UNKNOWN_HOST).isFirst()).isFalse();
        assertThat(seed(Kind.NOBODY, Kind.UNKNOWN_HOST).isFirstOfThoseKnown()).isTrue();
        assertThat(seed(Kind.SILENT, Kind.UNKNOWN_HOST).isFirstOfThoseKnown()).isFalse();
        assertThat(seed(Kind.SILENT, Kind.UNKNOWN_HOST).mayBeFirst()).isTrue();
    }

    @Test
    void aRejectedNodeIsNotTheFirst() {
        assertThat(seed(Kind.NOBODY, Kind.REFUSED).isFirst()).isFalse();
        assertThat(seed(Kind.NOBODY, Kind.REFUSED).mayBeFirst()).isFalse();
    }

    @Test
    void aNodeThatIsNotASeedIsNeverTheFirst() {
        var search = search(List.of(ONE, OTHER), Kind.NOBODY, Kind.NOBODY);
        assertThat(search.isFirst()).isFalse();
        assertThat(search.mayBeFirst()).isFalse();
    }

    @Test
    void aSeedMayBeAnAliasOfThisNode() {
        assertThat(search(List.of(ONE, OTHER), Kind.ITSELF, Kind.NOBODY).isFirst())
                .isTrue();
    }

    @Test
    void aSeedIsNotTheFirstUntilAllSeedsHaveBeenTried() {
        var search = new SeedSearch(SELF, List.of(ONE, SELF, OTHER));
        search.unreached(ONE, Unreached.NOBODY);
        assertThat(search.isFirst()).isFalse();
        assertThat(search).hasToString("shop-1:7100: nothing is listening there; shop-2:7100: no response yet");
    }

    @Test
    void failuresOfAddressesThatAreNotSeedsAreIgnored() {
        var search = new SeedSearch(SELF, List.of(ONE, SELF));
        search.unreached(OTHER, new Unreached(Kind.REFUSED, "another cluster"));
        search.unreached(ONE, Unreached.NOBODY);
        assertThat(search.isFirst()).isTrue();
    }
}
