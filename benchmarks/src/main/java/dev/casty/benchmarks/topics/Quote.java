package dev.casty.benchmarks.topics;

/** An event. The numbers are consecutive, and start at 1. */
record Quote(long number, String text) {}
