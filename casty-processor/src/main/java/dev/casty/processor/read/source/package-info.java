/** Scans the text of source files for imports and method bodies, which the annotation processing API doesn't expose. */
@NullMarked
package dev.casty.processor.read.source;

import org.jspecify.annotations.NullMarked;
