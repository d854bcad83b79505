/**
 * Shard ownership with replicas. It opens a shard on a quorum of its replicas, moves replicas as nodes join and leave,
 * and reports those that are missing or lagging. Everything runs on the node's loop.
 */
@NullMarked
package dev.casty.cluster.replicated.ownership;

import org.jspecify.annotations.NullMarked;
