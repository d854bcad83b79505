/**
 * The entry point and argument parsing of {@code casty-journal}. The tool treats every byte that it reads from a
 * journal as untrusted.
 */
@NullMarked
package dev.casty.journal.tool;

import org.jspecify.annotations.NullMarked;
