/**
 * The local proxies (targets) behind refs to actors that may be on other nodes. A target locates its actor through
 * {@link dev.casty.cluster.routing.ActorLocator}, and keeps messages in order while the actor moves.
 */
@NullMarked
package dev.casty.cluster.routing;

import org.jspecify.annotations.NullMarked;
