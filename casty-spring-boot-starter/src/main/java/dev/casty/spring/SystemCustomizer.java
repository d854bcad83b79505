package dev.casty.spring;

import dev.casty.ActorSystem;

/**
 * A callback for actor system settings that have no {@code casty.*} property. All beans of this type are called before
 * the system starts, in {@code @Order} order. They are not called if {@code casty.cluster.enabled} is true; use a
 * {@link ClusterCustomizer} in that case.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface SystemCustomizer {
    /** Customizes the builder, to which the properties have already been applied. */
    void customize(ActorSystem.Builder settings);
}
