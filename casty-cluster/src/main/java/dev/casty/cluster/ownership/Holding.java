package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.EpochOwner;

/** A shard that is this node's: what is agreed on about it, and who orders its changes. On the loop, but for what is final. */
final class Holding {
    final EpochOwner primary;
    /** What the shard's register holds. Each next grant follows from it, so it changes with the version. */
    Grant grant;
    /** Of the shard's register, with this grant. */
    long version;
    /** Since when somebody may wait for it to be open. */
    long since;
    /** Whether it has taken so long to open that those who waited were told. */
    boolean isLate;

    Holding(EpochOwner primary, Grant grant, long version, long now) {
        since = now;
        this.primary = primary;
        this.grant = grant;
        this.version = version;
    }
}
