package dev.casty.benchmarks.startup;

/** A program with an empty {@code main}. */
final class Nothing {
    private Nothing() {}

    public static void main(String[] args) {}
}
