/** Generates the code that detects changes to a durable actor's state, and that persists, restores and migrates it. */
@NullMarked
package dev.casty.processor.generate.state;

import org.jspecify.annotations.NullMarked;
