/**
 * The TCP transport, built on Netty. It dials and accepts connections, runs their handshakes, and queues frames in
 * lanes; {@code NettyTransport} is the entry point.
 */
@NullMarked
package dev.casty.cluster.transport.netty;

import org.jspecify.annotations.NullMarked;
