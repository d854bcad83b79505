/**
 * This node's view of the members, and the hash ring derived from it. It connects the protocol in
 * {@link dev.casty.cluster.membership} to the network and the clock.
 */
@NullMarked
package dev.casty.cluster.view;

import org.jspecify.annotations.NullMarked;
