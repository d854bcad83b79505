/** Casty's benchmarks. They are neither published nor run by the build. */
package dev.casty.benchmarks;
