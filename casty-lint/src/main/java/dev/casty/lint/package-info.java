/**
 * A javac plugin that checks the method bodies of actors and their callers, which an annotation processor can't see.
 * Each {@link dev.casty.lint.Check} and {@link dev.casty.lint.CallCheck} has a page in {@code docs/errors}. The plugin
 * uses only exported JDK packages, so a build needs no {@code --add-exports}.
 */
@NullMarked
package dev.casty.lint;

import org.jspecify.annotations.NullMarked;
