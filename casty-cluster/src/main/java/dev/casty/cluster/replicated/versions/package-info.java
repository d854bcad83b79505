/**
 * Vector clocks for actors with consistency level {@code ONE}, whose state several nodes may write at the same time.
 * They determine whether one state supersedes another, or the two are concurrent and must be merged.
 */
@NullMarked
package dev.casty.cluster.replicated.versions;

import org.jspecify.annotations.NullMarked;
