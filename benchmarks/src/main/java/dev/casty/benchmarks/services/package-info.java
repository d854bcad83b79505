/** Measures keys, calls, {@code once} requests and events, each against a baseline in the same JVM. */
package dev.casty.benchmarks.services;
