/**
 * Measures messaging between two processes over loopback for Casty, Pekko Artery over TCP, and a plain Netty baseline
 * that only sends the same number of bytes. Start at {@link dev.casty.benchmarks.remote.RemoteForks}.
 */
package dev.casty.benchmarks.remote;
