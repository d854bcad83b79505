/** Formats results as the sections and tables of {@code docs/performance.md}. */
package dev.casty.benchmarks.page;
