/** Tests of sagas whose steps version 2 of the defaults judges by their bodies. */
@NullMarked
package dev.casty.tests.sagas;

import org.jspecify.annotations.NullMarked;
