/** Mutual TLS between nodes. It loads and reloads PEM files, and verifies that a certificate is valid for a host. */
@NullMarked
package dev.casty.cluster.transport.tls;

import org.jspecify.annotations.NullMarked;
