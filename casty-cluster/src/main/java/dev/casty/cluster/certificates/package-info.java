/**
 * The {@code casty-certificates} tool, which creates a certificate authority and node certificates for development and
 * tests. It depends only on the JDK, so that the jar runs on its own.
 */
@NullMarked
package dev.casty.cluster.certificates;

import org.jspecify.annotations.NullMarked;
