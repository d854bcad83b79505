/** The queries and the upkeep of views, the event log and projections. Their rows are written by the journal's batches. */
@NullMarked
package dev.casty.postgres.readmodel;

import org.jspecify.annotations.NullMarked;
