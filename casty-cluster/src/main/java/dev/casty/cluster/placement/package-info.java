/** The stable hash function with which nodes place keys on shards and hash rings. */
@NullMarked
package dev.casty.cluster.placement;

import org.jspecify.annotations.NullMarked;
