/**
 * The leases that entitle nodes to own shards, kept in registers of the {@link dev.casty.cluster.authority.Authority}.
 * A node renews its own lease, and other nodes revoke it once it has expired.
 */
@NullMarked
package dev.casty.cluster.lease;

import org.jspecify.annotations.NullMarked;
