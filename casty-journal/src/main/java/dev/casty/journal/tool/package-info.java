/**
 * The entry point and the syntax of {@code casty-journal}. The tool treats every byte that it reads from a
 * journal as untrusted.
 */
@NullMarked
package dev.casty.journal.tool;

import org.jspecify.annotations.NullMarked;
