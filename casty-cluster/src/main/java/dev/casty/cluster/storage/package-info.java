/**
 * Identifies each node's storage by an ID, which the nodes announce to each other, and maps these IDs to peers.
 */
@NullMarked
package dev.casty.cluster.storage;

import org.jspecify.annotations.NullMarked;
