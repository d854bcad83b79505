/**
 * Connects the components that run a node's sharded actors, which are the durable actors that can move between nodes.
 * {@link dev.casty.cluster.sharding.ShardServices} holds those that every cluster has. A {@link
 * dev.casty.cluster.sharding.ShardStorage} adds those of one kind of storage, which this package doesn't know.
 */
@NullMarked
package dev.casty.cluster.sharding;

import org.jspecify.annotations.NullMarked;
