package dev.casty.benchmarks.carts;

import java.sql.SQLException;
import java.time.Duration;

/** One instance of the cart service. Its methods block and are thread-safe. It runs until its JVM is killed. */
public interface CartNode {
    /** The timeout of a call, which must tolerate a cold JVM under full load. */
    Duration TIMEOUT = Duration.ofSeconds(30);

    /** How long a cluster tolerates a paused node. Longer than the defaults, because all nodes share a few cores. */
    Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** Adds an item, creating the cart if necessary, and returns the number of items once the change is durable. */
    long add(CartId cart) throws SQLException;

    /** Returns the number of items, which is 0 for an unknown cart. */
    long count(CartId cart) throws SQLException;
}
