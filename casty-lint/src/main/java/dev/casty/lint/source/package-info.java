/**
 * Reads the code that javac has analyzed: its syntax trees, and the actors, handlers and generated classes in it. These
 * classes are shared by the checks, and report nothing themselves.
 */
@NullMarked
package dev.casty.lint.source;

import org.jspecify.annotations.NullMarked;
