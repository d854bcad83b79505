/**
 * Compares Casty with hand-written SQL and with Pekko on a shopping cart service, where every call looks up its cart.
 * Start at {@link dev.casty.benchmarks.carts.CartsBenchmark}.
 */
package dev.casty.benchmarks.carts;
