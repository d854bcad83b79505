/**
 * Cluster membership and failure detection by SWIM with the Lifeguard extensions. It is a pure state machine: time and
 * messages go in, messages and events come out, and sockets and threads are elsewhere.
 */
@NullMarked
package dev.casty.cluster.membership;

import org.jspecify.annotations.NullMarked;
