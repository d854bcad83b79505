package dev.casty.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterConfigTest {
    private static final List<NodeAddress> TWO = List.of(new NodeAddress("node-1", 7100), new NodeAddress("::1", 7101));

    /** The value of an unset environment variable. */
    private static final String NOT_SET = System.getenv("CASTY_TEST_OF_A_VARIABLE_THAT_IS_NOT_SET");

    @Test
    void seedsCanBeParsedFromAnEnvironmentVariable() {
        for (var text : List.of("node-1:7100,[::1]:7101", "node-1:7100 [::1]:7101", " node-1:7100 ,\n [::1]:7101, ")) {
            assertThat(ClusterConfig.lan().seeds(text).build().seeds()).isEqualTo(TWO);
        }
        assertThat(ClusterConfig.lan()
                        .seeds("node-1:7100", "[::1]:7101")
                        .build()
                        .seeds())
                .isEqualTo(TWO);
        assertThat(ClusterConfig.lan()
                        .founders("node-1:7100, [::1]:7101")
                        .build()
                        .founders())
                .isEqualTo(TWO);
    }

    @Test
    void aNullOrBlankStringMeansNoSeeds() {
        assertThat(ClusterConfig.lan().seeds(NOT_SET).build().seeds()).isEmpty();
        assertThat(ClusterConfig.lan().seeds("").build().seeds()).isEmpty();
        assertThat(ClusterConfig.lan().seeds(" , ").build().seeds()).isEmpty();
    }

    @Test
    void theErrorNamesOnlyTheInvalidAddress() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterConfig.lan().seeds("node-1:7100,node-2"))
                .withMessageStartingWith("'node-2' is not a node address");
    }

    @Test
    void theAdvertisedAddressCanDifferFromTheBindAddress() {
        var config = ClusterConfig.local().port(7100);
        assertThat(config.build().advertisedAddress()).hasToString("127.0.0.1:7100");
        assertThat(config.advertisedPort(30_100).build().advertisedAddress()).hasToString("127.0.0.1:30100");
        assertThat(config.advertisedHost("shop.example").build().advertisedAddress())
                .hasToString("shop.example:30100");
        try (var node = ClusterSystem.start(config.port(0).build())) {
            assertThat(node.address()).hasToString("shop.example:30100");
        }
    }

    @Test
    void aNodeHasTheConfiguredNumberOfWorkers() {
        try (var node =
                ClusterSystem.start(ClusterConfig.local().port(0).workers(5).build())) {
            assertThat(node.figures())
                    .filteredOn(figure -> figure.measure().name().equals("casty.workers"))
                    .singleElement()
                    .satisfies(figure -> assertThat(figure.value()).isEqualTo(5));
        }
    }

    @Test
    void settingsAreIndependentOfBindings() {
        var config = ClusterConfig.lan().shutdownTimeout(Duration.ofSeconds(3)).build();

        assertThat(config.shutdownTimeout()).isEqualTo(Duration.ofSeconds(3));
        assertThat(config.provisions().isEmpty()).isTrue();
        assertThat(ClusterConfig.lan().build().shutdownTimeout()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void aConfigurationIsUnaffectedByLaterChangesToItsBuilder() {
        var builder = ClusterConfig.lan().poolSize("scalers", 2);
        var config = builder.build();

        builder.poolSize("scalers", 3).port(1);

        assertThat(config.poolSizes()).containsEntry("scalers", 2);
        assertThat(config.port()).isEqualTo(7100);
    }

    @Test
    void anInvalidSettingIsRejectedWithItsValue() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterConfig.lan().workers(0))
                .withMessage("workers must be between 1 and 1024, but was 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterConfig.lan().lease(Duration.ZERO).build())
                .withMessage("lease must be positive, but was PT0S");
    }

    @Test
    void aWildcardBindAddressRequiresAnAdvertisedHost() {
        var everywhere = ClusterConfig.lan().bindHost("0.0.0.0").port(0).insecure();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterSystem.start(everywhere.build()))
                .withMessageContaining("0.0.0.0 is a wildcard address")
                .withMessageContaining("advertisedHost(...)");
    }
}
