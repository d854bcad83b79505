/** Tests that a turn happens whole or leaves no trace, and that no reply reveals unstored state. */
@NullMarked
package dev.casty.tests.turns;

import org.jspecify.annotations.NullMarked;
