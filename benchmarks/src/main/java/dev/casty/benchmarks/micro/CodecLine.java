package dev.casty.benchmarks.micro;

/** The record that {@link CodecRoundTrip} encodes: an {@code int}, a {@code long} and a string of ten characters. */
record CodecLine(int amount, long price, String article) {}
