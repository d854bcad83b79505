package dev.casty.cluster.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.cluster.node.WireTypes;
import dev.casty.cluster.transport.CertificateLifetime;
import dev.casty.cluster.transport.netty.NettyTransport;
import dev.casty.cluster.transport.netty.TransportSettings;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.telemetry.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certificate is reported before it expires, because open connections hide the expiry. */
@Slow
class CertificateExpiryTest {
    private static final String HERE = "127.0.0.1";

    /** Less than a tenth of the lifetime of a test certificate, which starts two days ago. */
    private static final Duration SOON = Duration.ofHours(2);

    @TempDir
    private Path folder;

    private final TestAuthority authority = new TestAuthority("the cluster's");

    @ParameterizedTest
    @CsvSource({"P365D, P14D", "P90D, P9D", "PT24H, PT2H24M"})
    void theWarningStartsInTheLastTwoWeeksAndTheLastTenth(Duration life, Duration notice) {
        var end = Instant.EPOCH.plus(life);
        var lifetime = new CertificateLifetime(Path.of("node.pem"), false, Instant.EPOCH, end);

        assertThat(lifetime.warning(end.minus(notice).minusSeconds(1))).isEmpty();
        assertThat(lifetime.warning(end.minus(notice)).orElseThrow()).contains("node.pem expires at " + end);
        assertThat(lifetime.warning(end.plusSeconds(1)).orElseThrow()).contains("node.pem expired at " + end);
    }

    @Test
    void theLogWarnsOnceADayAndAtTheExpiry() {
        var now = new AtomicReference<>(Instant.now());
        try (var log = new CapturedLog(Level.WARN, Tls.class.getName())) {
            var contexts = new ReloadingContexts("casty", authority.issue(folder, Duration.ofDays(1), HERE), now::get);
            assertThat(log.messages()).isEmpty();

            for (int hours : new int[] {20, 1, 4, 1, 24}) {
                now.set(now.get().plus(Duration.ofHours(hours)));
                contexts.refresh();
            }

            assertThat(log.messages())
                    .map(each -> each.replaceAll(".*(expire[sd]) at .*", "$1"))
                    .containsExactly("expires", "expired", "expired");
        }
    }

    @Test
    void healthAndAMeterReportTheCertificateUntilItIsRenewed() throws IOException {
        var files = authority.issue(folder, SOON, HERE);
        try (var node = start(files)) {
            assertThat(node.health().ready()).isTrue();
            assertThat(node.health().reasons())
                    .singleElement()
                    .asString()
                    .contains("warning: the TLS certificate in " + files.certificate() + " expires at");
            assertThat(remaining(node).value()).isBetween(1.0, (double) SOON.toSeconds());

            authority.issue(folder, Duration.ofDays(5), HERE);

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.health().reasons().isEmpty());
            assertThat(remaining(node).value())
                    .isGreaterThan((double) Duration.ofDays(4).toSeconds());
            var meter = remaining(node).measure();
            assertThat(Files.readAllLines(Path.of("../docs/reference/meters.md")))
                    .contains(
                            "| `%s` | gauge | %s |  | %s |".formatted(meter.name(), meter.unit(), meter.description()));
        }
    }

    /** Uses a transport of its own, which reloads the files sooner than a configured one. */
    private static ClusterSystem start(TransportSecurity.MutualTls files) {
        var config = ClusterConfig.local().port(0).build();
        var address = new NodeAddress(HERE, 0);
        var transport = NettyTransport.bind(TransportSettings.of(config.clusterId(), address, address, files));
        var platform = Platform.production(transport.address().toString(), 1);
        var node = new DefaultClusterSystem(config, transport, platform, WireTypes.load());
        node.join();
        return node;
    }

    private static Figure remaining(ClusterSystem node) {
        return node.figures().stream()
                .filter(each -> each.measure().name().equals("casty.cluster.certificate.remaining"))
                .findFirst()
                .orElseThrow();
    }
}
