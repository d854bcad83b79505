package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Tests {@code casty.cluster.roles} and {@code casty.cluster.client}. */
@Slow
class RolePropertiesTest {
    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
            .withPropertyValues(
                    "casty.strict=true",
                    "casty.cluster.enabled=true",
                    "casty.cluster.network=local",
                    "casty.cluster.port=0");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        casty.cluster.client=false     | main
        casty.cluster.roles=           | main
        casty.cluster.roles=main, gpu  | gpu,main
        casty.cluster.roles[0]=gpu     | gpu
        """)
    void theRolesReachTheNode(String property, String roles) {
        contexts.withPropertyValues(property)
                .run(context -> assertThat(context.getBean(ClusterSystem.class)
                                .inspector()
                                .roles()
                                .orElseThrow())
                        .containsExactlyInAnyOrder(roles.split(",", -1)));
    }

    @Test
    void aClientJoinsWithoutRoles() {
        try (var cluster = DevelopmentCluster.start(1)) {
            contexts.withPropertyValues(
                            "casty.cluster.client=true",
                            "casty.cluster.join-timeout=1m",
                            "casty.cluster.seeds=" + cluster.node(0).address())
                    .run(context -> {
                        var client = context.getBean(ClusterSystem.class);

                        assertThat(client.members()).hasSize(2);
                        assertThat(client.inspector().roles().orElseThrow()).isEmpty();
                    });
        }
    }

    @ParameterizedTest
    @CsvSource({"true, gpu, A client has no roles", "false, big gpu, a role must have 1 to 63 letters"})
    void invalidRolesFailStartupByName(boolean isClient, String roles, String reason) {
        contexts.withPropertyValues("casty.cluster.client=" + isClient, "casty.cluster.roles=" + roles)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidConfigurationPropertyValueException.class)
                        .hasMessageContainingAll("casty.cluster.roles", reason));
    }
}
