/**
 * Lets the nodes of a shared journal authenticate each other without a certificate authority. Each process generates a
 * key pair, and trusts the certificates whose fingerprints are published in the journal.
 */
@NullMarked
package dev.casty.cluster.sharedjournal.identity;

import org.jspecify.annotations.NullMarked;
