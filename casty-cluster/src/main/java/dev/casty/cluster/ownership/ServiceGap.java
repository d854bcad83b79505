package dev.casty.cluster.ownership;

/**
 * A reason why this node can't serve some of the cluster's actors.
 *
 * @param text what is missing, and what to do about it
 * @param sinceNanos the loop time at which it began
 * @param affectsMost whether it affects most actors, and only because of this node's position in the network, so that
 *     requests should go to other nodes
 */
public record ServiceGap(String text, long sinceNanos, boolean affectsMost) {}
