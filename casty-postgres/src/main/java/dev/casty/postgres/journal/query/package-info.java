/** Read requests, and the threads that batch and run them. */
@NullMarked
package dev.casty.postgres.journal.query;

import org.jspecify.annotations.NullMarked;
