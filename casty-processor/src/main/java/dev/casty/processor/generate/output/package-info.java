/** The kinds of generated files, and the names, modifiers and boilerplate that all writers share. */
@NullMarked
package dev.casty.processor.generate.output;

import org.jspecify.annotations.NullMarked;
