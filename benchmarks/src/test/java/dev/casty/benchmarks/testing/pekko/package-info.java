/** The Pekko versions of the actors and the five tests. */
package dev.casty.benchmarks.testing.pekko;
