package dev.casty.benchmarks.carts;

import java.time.Duration;

/** Identifies a cart. Each kind of lookup has its own set of carts. */
public record CartId(Lookup lookup, String key) {
    /** The key prefix of the carts that are passivated after {@link #IDLE}. All others stay in memory. */
    static final String COLD = "cold-";

    static final int IDLE_MILLIS = 300;
    static final Duration IDLE = Duration.ofMillis(IDLE_MILLIS);

    boolean isCold() {
        return key.startsWith(COLD);
    }
}
