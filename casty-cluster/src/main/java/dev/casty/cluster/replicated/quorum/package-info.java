/**
 * The primary-backup protocol that replicates a shard's actor states to a quorum: the primary brings its replicas up to
 * date, and then streams each write to them. Primaries are chosen in {@code ownership}; this package only fences off
 * older epochs, and has no threads of its own.
 */
@NullMarked
package dev.casty.cluster.replicated.quorum;

import org.jspecify.annotations.NullMarked;
