/** The results and errors of queries on views and on the event log. */
@NullMarked
package dev.casty.query;

import org.jspecify.annotations.NullMarked;
