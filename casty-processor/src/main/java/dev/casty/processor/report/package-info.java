/**
 * Compiler diagnostics: the catalog of codes, the structure of a diagnostic, and its formatting and printing. This
 * package contains no validation rules.
 */
@NullMarked
package dev.casty.processor.report;

import org.jspecify.annotations.NullMarked;
