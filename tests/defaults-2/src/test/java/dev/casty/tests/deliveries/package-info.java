/** Tests of the hazards that version 2 of the defaults reports instead of rejecting them. */
@NullMarked
package dev.casty.tests.deliveries;

import org.jspecify.annotations.NullMarked;
