/**
 * Assembles a cluster node from the components of the other packages, according to its
 * {@link dev.casty.cluster.node.StorageMode}, and runs its lifecycle. Only {@code ClusterSystem},
 * {@code DevelopmentCluster} and the test kit depend on this package.
 */
@NullMarked
package dev.casty.cluster.node;

import org.jspecify.annotations.NullMarked;
