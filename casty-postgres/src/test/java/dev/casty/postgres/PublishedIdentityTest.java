package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.depth.Slow;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes that bind to all addresses form a cluster with mutual TLS, without certificates or an advertised host. */
@Slow
class PublishedIdentityTest {
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(4);

    private static ClusterConfig.Builder node(PostgresJournal journal) {
        return ClusterConfig.lan().bindHost("0.0.0.0").port(0).journal(journal);
    }

    @Test
    void nodesOfOneDatabaseFindAndTrustEachOther() {
        var journal = TestDatabase.journal();
        try (var first = ClusterSystem.start(node(journal).build());
                var second = ClusterSystem.start(node(journal).build())) {
            Eventually.holds(() -> assertThat(first.members()).hasSize(2));
            IntStream.range(0, 20)
                    .forEach(each -> WalletRef.of(first, "w" + each).ask(new Wallet.Credit(each), Eventually.LIMIT));

            IntStream.range(0, 20).forEach(each -> Wallet.awaitCredits(WalletRef.of(second, "w" + each), each));
            assertThat(first.address().host())
                    .isEqualTo(journal.localAddress().orElseThrow().getHostAddress());
        }
    }

    @Test
    void aNodeWhoseIdentityIsNotInTheDatabaseIsRejected() {
        try (var member = ClusterSystem.start(node(TestDatabase.journal()).build())) {
            var stranger = node(TestDatabase.journal())
                    .seeds(member.address().toString())
                    .joinTimeout(JOIN_TIMEOUT);

            assertThatThrownBy(() -> ClusterSystem.start(stranger.build()))
                    .isInstanceOf(JoinTimeoutException.class)
                    .hasMessageContaining("identity is not published");
            assertThat(member.members()).hasSize(1);
        }
    }

    @Test
    void aNodeWithoutTlsIsRejectedEvenIfItHasTheDatabase() {
        var journal = TestDatabase.journal();
        try (var member = ClusterSystem.start(node(journal).build())) {
            var plain =
                    node(journal).insecure().seeds(member.address().toString()).joinTimeout(JOIN_TIMEOUT);

            assertThatThrownBy(() -> ClusterSystem.start(plain.build()))
                    .isInstanceOf(JoinTimeoutException.class)
                    .hasMessageContaining("TLS");
            assertThat(member.members()).hasSize(1);
        }
    }
}
