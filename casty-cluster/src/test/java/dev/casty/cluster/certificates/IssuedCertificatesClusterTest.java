package dev.casty.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.ClusterTls;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs cluster nodes with certificates created by the tool. */
class IssuedCertificatesClusterTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void make() {
        ToolRun.ca(folder);
        ToolRun.node(folder, "one", "127.0.0.1");
    }

    private static ClusterConfig.Builder config(Path folder, String name) {
        return ClusterConfig.local()
                .port(0)
                .tls(new ClusterTls(
                        folder.resolve(name + ".pem"), folder.resolve(name + ".key"), folder.resolve("authority.pem")));
    }

    private static ClusterSystem join(ClusterSystem seed, ClusterConfig.Builder config) {
        return ClusterSystem.start(config.seeds(seed.address().toString()).build());
    }

    @Test
    void nodesWithTheSameCaFormACluster() {
        ToolRun.node(folder, "other", "localhost,127.0.0.1");
        try (var one = ClusterSystem.start(config(folder, "one").build());
                var other = join(one, config(folder, "other"))) {
            assertThat(other.members()).hasSize(2);
            await().atMost(Duration.ofMinutes(1)).until(() -> one.members().size() == 2);
        }
    }

    @Test
    @Slow
    void aNodeWithACertificateForAnotherHostCannotJoin() {
        ToolRun.node(folder, "other", "127.0.0.2,localhost");
        expectOutside(config(folder, "other"));
    }

    @Test
    @Slow
    void aNodeFromAnotherCaCannotJoin() {
        var elsewhere = folder.resolve("elsewhere");
        ToolRun.ca(elsewhere);
        ToolRun.node(elsewhere, "other", "127.0.0.1");
        expectOutside(config(elsewhere, "other"));
    }

    private void expectOutside(ClusterConfig.Builder config) {
        try (var one = ClusterSystem.start(config(folder, "one").build())) {
            assertThatThrownBy(() -> join(one, config.joinTimeout(Duration.ofSeconds(1))))
                    .isInstanceOf(JoinTimeoutException.class);
            assertThat(one.members()).hasSize(1);
        }
    }
}
