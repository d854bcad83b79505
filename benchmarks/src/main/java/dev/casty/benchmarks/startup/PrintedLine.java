package dev.casty.benchmarks.startup;

/** A program that only prints a line. */
final class PrintedLine {
    private PrintedLine() {}

    public static void main(String[] args) {
        System.out.println(1L);
    }
}
