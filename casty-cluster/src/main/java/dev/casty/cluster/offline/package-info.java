/**
 * Reads, converts and rescues the journals of stopped nodes. The journal tool loads it as a service, and running nodes
 * don't use it.
 */
@NullMarked
package dev.casty.cluster.offline;

import org.jspecify.annotations.NullMarked;
