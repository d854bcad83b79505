/** Looks up the generated actor types of the application under test. */
@NullMarked
package dev.casty.testkit.lookup;

import org.jspecify.annotations.NullMarked;
