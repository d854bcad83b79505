/** The workloads implemented with Apache Pekko Typed, with default and with tuned settings. */
package dev.casty.benchmarks.pekko;
