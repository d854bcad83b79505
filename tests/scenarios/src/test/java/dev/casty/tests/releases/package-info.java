/** Compiles successive releases of a program, and runs each on the journal that the one before it left behind. */
@NullMarked
package dev.casty.tests.releases;

import org.jspecify.annotations.NullMarked;
