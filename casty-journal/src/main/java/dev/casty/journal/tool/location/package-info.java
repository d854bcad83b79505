/**
 * Access to a journal, whether it is in a directory or in PostgreSQL. A location opens a read-only view, or the source
 * or target of a copy.
 */
@NullMarked
package dev.casty.journal.tool.location;

import org.jspecify.annotations.NullMarked;
