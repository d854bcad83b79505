package dev.casty.cluster.ownership;

/** A change of ownership or membership as it was logged, with its time on the loop's clock. */
public record LoggedChange(long nanoTime, String text) {}
