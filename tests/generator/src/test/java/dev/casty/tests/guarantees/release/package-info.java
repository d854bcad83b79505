/**
 * Compiles and loads the releases of the actors. Each release has its own class loader.
 */
@NullMarked
package dev.casty.tests.guarantees.release;

import org.jspecify.annotations.NullMarked;
