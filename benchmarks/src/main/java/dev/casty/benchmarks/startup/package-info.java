/**
 * Measures the time from JVM start to an actor's first reply. Start at {@link dev.casty.benchmarks.startup.StartUps}.
 */
package dev.casty.benchmarks.startup;
