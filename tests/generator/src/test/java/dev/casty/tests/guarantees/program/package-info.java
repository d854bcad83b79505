/** Random actor programs as plain data, with their generator, shrinker and printer. Nothing here depends on Casty. */
@NullMarked
package dev.casty.tests.guarantees.program;

import org.jspecify.annotations.NullMarked;
