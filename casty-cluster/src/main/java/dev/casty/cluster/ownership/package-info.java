/**
 * Decides which node owns each shard, and rebalances shards as nodes join and leave. The shard assignments and the
 * roster of stores are kept in registers of the {@link dev.casty.cluster.authority.Authority}.
 *
 * <p>A <i>store</i> is a node's journal. Nodes are identified by its storage ID, a {@code long}, rather than by
 * address, because a node can return with an empty disk. Everything runs on the node's loop.
 */
@NullMarked
package dev.casty.cluster.ownership;

import org.jspecify.annotations.NullMarked;
