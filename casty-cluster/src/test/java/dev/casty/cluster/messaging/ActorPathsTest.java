package dev.casty.cluster.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActorPathsTest {
    @ParameterizedTest
    @ValueSource(strings = {"cart", "quorum-3:/cart", "one-2:/cart"})
    void aClusteredActorHasAPathThatLeadsBackToItsName(String name) {
        var path = ActorPaths.pathOf(name);

        assertThat(ActorPaths.isClusterPath(path)).isTrue();
        assertThat(ActorPaths.nameOfPath(path)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "quorum-3:/cart"})
    void aChildHasNoClusterWideName(String parent) {
        var path = ActorPaths.pathOf(parent) + "/validator";

        assertThat(ActorPaths.isClusterPath(path)).isTrue();
        assertThat(ActorPaths.nameOfPath(path)).isNull();
    }

    @Test
    void aLocalActorHasNoClusterPath() {
        assertThat(ActorPaths.isClusterPath("/cart")).isFalse();
        assertThat(ActorPaths.nameOfPath("/cart")).isNull();
    }
}
