/**
 * The value that says what a journal commits: the entries of one or more actors, with the rows that belong to them. It
 * also bridges that value to the exported {@code append} methods, which know only a single entry.
 */
@NullMarked
package dev.casty.runtime.storage.commit;

import org.jspecify.annotations.NullMarked;
