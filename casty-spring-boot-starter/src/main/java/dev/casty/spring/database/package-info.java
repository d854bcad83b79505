/**
 * Connects Casty to the application's database: the journal's connections, its start after schema migrations, and the
 * projections that run in the application's transactions.
 */
@NullMarked
package dev.casty.spring.database;

import org.jspecify.annotations.NullMarked;
