/**
 * The part of the cluster for nodes that have journals of their own, and replicate the states of sharded actors between
 * them. {@link dev.casty.cluster.replicated.ReplicatedStorage} creates its components. A node with a shared journal
 * creates none of them.
 */
@NullMarked
package dev.casty.cluster.replicated;

import org.jspecify.annotations.NullMarked;
