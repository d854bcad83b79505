package dev.casty.runtime.storage;

import java.nio.charset.StandardCharsets;

/**
 * A 64-bit hash that is the same in every JVM and Casty version, so that nodes agree on placement. It is FNV-1a over
 * UTF-8 followed by the MurmurHash3 finalizer, without which similar names would get similar hashes.
 */
public final class StableHash {
    private static final long OFFSET = 0xcbf2_9ce4_8422_2325L;
    private static final long PRIME = 0x0000_0100_0000_01b3L;
    private static final long GOLDEN = 0x9e37_79b9_7f4a_7c15L;

    private StableHash() {}

    public static long of(String text) {
        long hash = OFFSET;
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (each & 0xff)) * PRIME;
        }
        return mix(hash);
    }

    /** Derives a different hash for each number from a base hash. */
    public static long numbered(long hash, long number) {
        return mix(hash + number * GOLDEN);
    }

    /** Applies the MurmurHash3 finalizer, which makes each input bit affect all output bits. */
    public static long mix(long bits) {
        long mixed = bits;
        mixed = (mixed ^ mixed >>> 33) * 0xff51_afd7_ed55_8ccdL;
        mixed = (mixed ^ mixed >>> 33) * 0xc4ce_b9fe_1a85_ec53L;
        return mixed ^ mixed >>> 33;
    }
}
