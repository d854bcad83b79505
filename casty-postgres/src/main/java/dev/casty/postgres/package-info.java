/** A journal in PostgreSQL. Start with {@link dev.casty.postgres.PostgresJournal}. */
@NullMarked
package dev.casty.postgres;

import org.jspecify.annotations.NullMarked;
