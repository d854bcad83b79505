/**
 * Computes which stores should own and hold each shard. The result depends only on the roster and on the profiles of
 * its stores, so all nodes compute the same one. It is a goal: the shard's register and its epochs keep the data safe
 * while nodes disagree.
 */
@NullMarked
package dev.casty.cluster.placement;

import org.jspecify.annotations.NullMarked;
