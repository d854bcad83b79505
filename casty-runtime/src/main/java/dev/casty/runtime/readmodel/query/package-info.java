/** Runs queries on views and on the event log, with the paging that both share. */
@NullMarked
package dev.casty.runtime.readmodel.query;

import org.jspecify.annotations.NullMarked;
