/**
 * The commands of {@code casty-journal}, one class each, and their helpers. A command prints its result and returns an
 * exit status.
 */
@NullMarked
package dev.casty.journal.tool.command;

import org.jspecify.annotations.NullMarked;
