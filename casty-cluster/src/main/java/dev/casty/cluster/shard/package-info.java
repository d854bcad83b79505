/**
 * The vocabulary of sharded actors, which are the durable actors that can move between nodes: their names, their
 * shards, and the primary that serves a shard on its owner. Names and shards have one format for all kinds of storage.
 */
@NullMarked
package dev.casty.cluster.shard;

import org.jspecify.annotations.NullMarked;
