/**
 * The on-disk format of the file journal: segments, their checksummed records, and the sync mark.
 * {@code RecoveryScan} explains how an interrupted write is distinguished from damage.
 */
@NullMarked
package dev.casty.runtime.storage.file.segment;

import org.jspecify.annotations.NullMarked;
