/** Tests of actors that are compiled with version 2 of the defaults. */
@NullMarked
package dev.casty.tests.defaults;

import org.jspecify.annotations.NullMarked;
