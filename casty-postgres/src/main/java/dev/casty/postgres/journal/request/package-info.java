/** The table of answered {@code once} requests: the encoding of its rows, and the statements that use it. */
@NullMarked
package dev.casty.postgres.journal.request;

import org.jspecify.annotations.NullMarked;
