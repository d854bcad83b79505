/** Batches of appended entries, and the SQL statements that write them. */
@NullMarked
package dev.casty.postgres.journal.batch;

import org.jspecify.annotations.NullMarked;
