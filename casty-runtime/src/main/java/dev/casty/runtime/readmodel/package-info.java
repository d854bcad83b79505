/**
 * Reads about actors without activating them: key listings, queries on views and on the event log, and projections.
 * Their storage types are in {@code dev.casty.runtime.storage.readmodel}.
 */
@NullMarked
package dev.casty.runtime.readmodel;

import org.jspecify.annotations.NullMarked;
