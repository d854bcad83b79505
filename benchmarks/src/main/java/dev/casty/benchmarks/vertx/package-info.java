/** The workloads implemented with Eclipse Vert.x, as verticles that exchange messages over the local event bus. */
package dev.casty.benchmarks.vertx;
