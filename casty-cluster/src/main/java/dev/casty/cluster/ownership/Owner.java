package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.EpochOwner;

/** The result of looking up a shard's owner. */
public sealed interface Owner {
    /** This node owns the shard and accepts writes. */
    record Here(EpochOwner owner) implements Owner {}

    /** The node with this storage ID owns the shard, or should take it. */
    record There(long store) implements Owner {}

    /** The shard has no owner, or the owner can't be determined. A retry may succeed. */
    record Nobody(String why) implements Owner {}
}
