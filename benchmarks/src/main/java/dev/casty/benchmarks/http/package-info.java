/** Measures the cart service as a Spring Boot application with a process per node, under an open-loop load. */
package dev.casty.benchmarks.http;
