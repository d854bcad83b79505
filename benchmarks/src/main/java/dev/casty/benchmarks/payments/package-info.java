/**
 * Compares Casty with one SQL transaction per request on payments between accounts. Start at
 * {@link dev.casty.benchmarks.payments.PaymentsBenchmark}.
 */
package dev.casty.benchmarks.payments;
