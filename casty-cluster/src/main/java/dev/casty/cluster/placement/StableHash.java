package dev.casty.cluster.placement;

/** See {@link dev.casty.runtime.host.StableHash}. */
public final class StableHash {
    private StableHash() {}

    public static long of(String text) {
        return dev.casty.runtime.host.StableHash.of(text);
    }

    public static long numbered(long hash, long number) {
        return dev.casty.runtime.host.StableHash.numbered(hash, number);
    }

    public static long mix(long bits) {
        return dev.casty.runtime.host.StableHash.mix(bits);
    }
}
