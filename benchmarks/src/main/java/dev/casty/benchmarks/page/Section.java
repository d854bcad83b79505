package dev.casty.benchmarks.page;

/**
 * The section of the results page that one part of the benchmarks produces.
 *
 * @param markdown the text, which ends with a newline
 * @param failures the number of failed measurements
 */
public record Section(String markdown, int failures) {}
