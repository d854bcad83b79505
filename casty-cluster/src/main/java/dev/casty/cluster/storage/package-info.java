/**
 * Identifies each node's journal by a storage ID and a generation. It maps these IDs to peers, and detects and resets a
 * journal that was restored from a backup.
 */
@NullMarked
package dev.casty.cluster.storage;

import org.jspecify.annotations.NullMarked;
