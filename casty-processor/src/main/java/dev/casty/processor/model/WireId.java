package dev.casty.processor.model;

import java.nio.charset.StandardCharsets;

/** Computes the 64-bit id of a message class on the wire. Must agree with {@code StableHash} in casty-cluster. */
public final class WireId {
    private static final long OFFSET = 0xcbf2_9ce4_8422_2325L;
    private static final long PRIME = 0x0000_0100_0000_01b3L;

    private WireId() {}

    /** Hashes a stable name with FNV-1a over its UTF-8 bytes, followed by the MurmurHash3 finalizer. */
    public static long of(String stableName) {
        long hash = OFFSET;
        for (byte each : stableName.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (each & 0xff)) * PRIME;
        }
        hash = (hash ^ hash >>> 33) * 0xff51_afd7_ed55_8ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ce_b9fe_1a85_ec53L;
        return hash ^ hash >>> 33;
    }
}
