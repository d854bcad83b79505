package dev.casty.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.directory.Registration.State;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.EncodedSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectoryTest {
    private static final Peer HOST = new Peer(new NodeAddress("host", 1), 1);
    private static final long MINUTE = 60_000_000_000L;

    private final Directory directory = new Directory();

    private static Registration registration(String name, long version, State state) {
        return new Registration(name, new EncodedSpec("Page", new byte[100], false), HOST, version, state);
    }

    @Test
    void tombstonesExpire() {
        directory.merge(registration("runs", 1, State.ACTIVE), 0);
        directory.merge(registration("stops", 2, State.ACTIVE), 0);
        directory.merge(registration("stops", 3, State.GONE), MINUTE);
        directory.merge(registration("waits", 4, State.STOPPED), 0);

        directory.expireTombstones(MINUTE, 2 * MINUTE);
        assertThat(directory.find("stops")).isPresent();
        directory.expireTombstones(MINUTE, 2 * MINUTE + 1);
        assertThat(directory.find("stops")).isEmpty();
        assertThat(directory.size()).isEqualTo(2);
    }

    @Test
    void equalSpecsAreShared() {
        for (var name : List.of("one", "other")) {
            directory.merge(registration(name, 1, State.ACTIVE), 0);
        }
        assertThat(directory.find("one").orElseThrow().encoded())
                .isSameAs(directory.find("other").orElseThrow().encoded());
    }

    @Test
    void tombstonesAreBounded() {
        for (int i = 1; i <= 2 * Directory.MAX_TOMBSTONES; i++) {
            directory.merge(registration("stops-" + i, i, State.GONE), 0);
            directory.expireTombstones(MINUTE, 0);
        }
        assertThat(directory.size()).isEqualTo(Directory.MAX_TOMBSTONES);
    }

    @Test
    void theOrderOfTombstoneExpiryDoesNotMatter() {
        var other = new Directory();
        directory.merge(registration("stops", 7, State.GONE), 0);
        other.merge(registration("stops", 7, State.GONE), 0);
        other.expireTombstones(MINUTE, 2 * MINUTE);

        assertThat(other.sums()).isEqualTo(directory.sums());
        assertThat(other.merge(registration("stops", 7, State.GONE), 0)).isFalse();
        // A new actor with that name must supersede the tombstone that other nodes still hold.
        var again = registration("stops", other.latest() + 1, State.ACTIVE);
        assertThat(directory.merge(again, 0)).isTrue();
    }
}
