/**
 * Finds out from the bytecode of a class's constructors which fields get the same initial value each time. It only spares
 * the runtime a write: a field that it can't judge is stored until the instances themselves have shown that it is constant.
 */
@NullMarked
package dev.casty.runtime.classfile.initial;

import org.jspecify.annotations.NullMarked;
