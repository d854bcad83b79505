/**
 * The format of {@code casty.schema}, which lists the types that journals and other nodes may hold, one fact per line.
 * Facts are only added or archived, so two versions merge by keeping the lines of both, and a partial compilation
 * leaves the other lines unchanged.
 */
@NullMarked
package dev.casty.processor.schema;

import org.jspecify.annotations.NullMarked;
