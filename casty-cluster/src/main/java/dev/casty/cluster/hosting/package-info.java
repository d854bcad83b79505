/**
 * Locates, activates and evicts replicated actors, and passes their changes to a replication strategy. The strategy for
 * {@code QUORUM} and {@code ALL} is here too; {@link dev.casty.cluster.routing} shows the path of a write.
 */
@NullMarked
package dev.casty.cluster.hosting;

import org.jspecify.annotations.NullMarked;
