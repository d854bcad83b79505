package dev.casty.benchmarks.topics;

/** A topic on the first of three nodes, whose subscribers are spread evenly over all of them. */
interface Broadcast {
    /** Does not block. Events from one thread keep their order. */
    void publish(Quote quote);

    /** Returns how many bytes have arrived at the other nodes so far. */
    long remoteBytes();
}
