/**
 * The wire format of the handshake that opens every connection between two nodes. It identifies both nodes and
 * negotiates the protocol version.
 */
@NullMarked
package dev.casty.cluster.transport.handshake;

import org.jspecify.annotations.NullMarked;
