/**
 * Converts MessagePack values to JSON-like text and back. The text is truncated for display, and exact for export.
 */
@NullMarked
package dev.casty.journal.tool.value;

import org.jspecify.annotations.NullMarked;
