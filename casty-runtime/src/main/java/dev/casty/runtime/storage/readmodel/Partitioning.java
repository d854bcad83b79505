package dev.casty.runtime.storage.readmodel;

import dev.casty.annotation.Projection;
import dev.casty.runtime.storage.StableHash;
import dev.casty.spi.Projector;

/** The rules that assign a projection's events to partitions. Stored positions depend on them, so they must never change. */
public final class Partitioning {
    private Partitioning() {}

    /**
     * Returns whether a projection gets all events in the order of the log. Events of different classes usually depend on
     * each other, as an order does on its customer, so only a declared key may separate them.
     */
    public static boolean isSerial(Projector projection) {
        return projection.partitions() == 1
                || (projection.emitters().size() > 1 && projection.partitionBy().isEmpty());
    }

    /** Returns the name of a projection's partition key, or an empty string if it is partitioned by emitter. */
    public static String keyName(Projector projection) {
        return projection.partitionBy().equals(Projection.EMITTER) ? "" : projection.partitionBy();
    }

    /** Returns the number whose remainder selects the partition for an emitter or a key. It is never negative. */
    public static int hash(String value) {
        return (int) (StableHash.of(value) >>> (Integer.SIZE + 1));
    }
}
