/**
 * Ordered, duplicate-free streams between two nodes, over a network that loses, duplicates and reorders frames. It is a
 * pure state machine, with no thread, clock or socket.
 */
@NullMarked
package dev.casty.cluster.session;

import org.jspecify.annotations.NullMarked;
