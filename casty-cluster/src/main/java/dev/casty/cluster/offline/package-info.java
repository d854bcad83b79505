/**
 * Reads, converts, rescues and restores the journals of stopped nodes. The journal tool loads it as a service, and a
 * running node uses it only to check a backup.
 */
@NullMarked
package dev.casty.cluster.offline;

import org.jspecify.annotations.NullMarked;
