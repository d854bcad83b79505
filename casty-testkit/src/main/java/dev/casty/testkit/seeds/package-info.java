/** Seeds, the random decisions that they determine, and the shrinking of a failing run to the decisions it needs. */
@NullMarked
package dev.casty.testkit.seeds;

import org.jspecify.annotations.NullMarked;
