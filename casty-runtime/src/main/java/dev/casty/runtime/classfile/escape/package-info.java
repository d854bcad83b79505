/**
 * An escape analysis of bytecode, which finds out whether a field is the only way to reach the collection that code has
 * assigned to it. It errs only toward "no", and {@link dev.casty.runtime.classfile.escape.EscapeAnalysis} is its entry
 * point.
 */
@NullMarked
package dev.casty.runtime.classfile.escape;

import org.jspecify.annotations.NullMarked;
