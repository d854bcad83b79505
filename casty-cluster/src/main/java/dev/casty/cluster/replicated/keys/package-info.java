/**
 * Finds and lists the keyed actors that have a state in replicas, by querying the owners of their shards. Also reports
 * a {@code keyedScope} that differs from that of the stored states or of other nodes.
 */
@NullMarked
package dev.casty.cluster.replicated.keys;

import org.jspecify.annotations.NullMarked;
