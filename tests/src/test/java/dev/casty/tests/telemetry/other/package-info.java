/** A second package for a class name that is already in use. */
@NullMarked
package dev.casty.tests.telemetry.other;

import org.jspecify.annotations.NullMarked;
