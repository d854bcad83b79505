/** Tests of turning clustering on and off for the states in a shared journal. */
@NullMarked
package dev.casty.tests.modes;

import org.jspecify.annotations.NullMarked;
