/**
 * Access to a file journal from outside an actor system, for the {@code casty-journal} tool. It analyzes damage, reads
 * states without changing any file, and builds a new journal from copied states.
 */
@NullMarked
package dev.casty.runtime.storage.file.offline;

import org.jspecify.annotations.NullMarked;
