package dev.casty.benchmarks.page;

/**
 * The section of the results page that one part of the benchmarks produces.
 *
 * @param markdown the text, which starts with a second-level heading and ends with a newline
 * @param failures the number of forks that produced no result
 */
public record Section(String markdown, int failures) {}
