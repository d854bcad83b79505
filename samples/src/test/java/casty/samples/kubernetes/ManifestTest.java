package casty.samples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the Kubernetes manifest is consistent with the program. */
class ManifestTest {
    /** The maximum time that other nodes need to take over after the leave timeout has expired. */
    private static final Duration TAKEOVER = Duration.ofSeconds(15);

    private static long number(String name) throws IOException {
        var found = Pattern.compile(name + ": \\{?(?:seconds: )?(\\d+)")
                .matcher(Files.readString(Path.of("kubernetes", "shop.yaml")));
        assertThat(found.find()).as(name).isTrue();
        return Long.parseLong(found.group(1));
    }

    @Test
    void theGracePeriodIsLongEnoughToLeaveTheCluster() throws IOException {
        var needed = Duration.ofSeconds(number("sleep") + Shop.LAST_REQUESTS_SECONDS)
                .plus(ClusterConfig.lan().build().leaveTimeout())
                .plus(TAKEOVER);

        assertThat(number("terminationGracePeriodSeconds")).isGreaterThanOrEqualTo(needed.toSeconds());
    }

    @Test
    void podsListenOnThePortsInTheManifest() throws IOException {
        assertThat(number("name: http, containerPort")).isEqualTo(Shop.HTTP_PORT);
        assertThat(number("name: cluster, containerPort"))
                .isEqualTo(ClusterConfig.lan().build().port());
    }
}
