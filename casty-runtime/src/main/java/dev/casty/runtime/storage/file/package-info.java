/**
 * The file journal: a write-ahead log of checksummed records, with group commit and compaction. This package has the
 * write path and recovery.
 */
@NullMarked
package dev.casty.runtime.storage.file;

import org.jspecify.annotations.NullMarked;
