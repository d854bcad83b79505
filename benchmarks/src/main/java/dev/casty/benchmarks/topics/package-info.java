/**
 * Measures how fast one emitter reaches many subscribers. Start at {@link dev.casty.benchmarks.topics.TopicBenchmark}.
 */
package dev.casty.benchmarks.topics;
