/** Finds and lists the keyed actors that have a state in replicas, by querying the owners of their shards. */
@NullMarked
package dev.casty.cluster.replicated.keys;

import org.jspecify.annotations.NullMarked;
