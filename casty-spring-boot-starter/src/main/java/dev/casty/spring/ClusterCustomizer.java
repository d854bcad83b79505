package dev.casty.spring;

import dev.casty.cluster.ClusterConfig;

/**
 * A callback for cluster node settings that have no {@code casty.*} property. If {@code casty.cluster.enabled} is true,
 * all beans of this type are called before the node starts, in {@code @Order} order.
 *
 * @see SystemCustomizer
 * @since 0.1.0
 */
@FunctionalInterface
public interface ClusterCustomizer {
    /** Customizes the builder, to which the properties have already been applied. */
    void customize(ClusterConfig.Builder settings);
}
