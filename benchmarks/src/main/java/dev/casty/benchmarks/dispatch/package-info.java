/** Measures how the number of message types in a protocol affects the cost of dispatch. */
package dev.casty.benchmarks.dispatch;
