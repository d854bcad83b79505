/**
 * The file journal: an append-only log of checksummed records, with group commit and compaction. This package has the
 * write path and recovery, and the interfaces through which tools read and copy the states of any journal.
 */
@NullMarked
package dev.casty.runtime.journal;

import org.jspecify.annotations.NullMarked;
