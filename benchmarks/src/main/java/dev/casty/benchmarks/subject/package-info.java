/** The subjects that the carts and the payments compare: how they are deployed, started and called. */
package dev.casty.benchmarks.subject;
