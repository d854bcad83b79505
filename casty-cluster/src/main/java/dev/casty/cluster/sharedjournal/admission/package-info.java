/**
 * Decides which nodes may form a cluster on a shared journal. A node must have the cluster id that the journal records,
 * and must prove to its peers that it writes to the same live journal as they do, and not to a copy.
 */
@NullMarked
package dev.casty.cluster.sharedjournal.admission;

import org.jspecify.annotations.NullMarked;
