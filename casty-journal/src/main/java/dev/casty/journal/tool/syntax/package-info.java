/**
 * Declares and parses command lines with picocli. It uses the programmatic API, because picocli's annotations need
 * reflection.
 */
@NullMarked
package dev.casty.journal.tool.syntax;

import org.jspecify.annotations.NullMarked;
