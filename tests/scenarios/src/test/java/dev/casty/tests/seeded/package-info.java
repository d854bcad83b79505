/** Measures what the tests detect, by running them against main code with a deliberate bug. */
@NullMarked
package dev.casty.tests.seeded;

import org.jspecify.annotations.NullMarked;
