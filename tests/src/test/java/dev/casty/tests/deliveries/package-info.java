/** Tests of reliable delivery between actors, through the public API. */
@NullMarked
package dev.casty.tests.deliveries;

import org.jspecify.annotations.NullMarked;
