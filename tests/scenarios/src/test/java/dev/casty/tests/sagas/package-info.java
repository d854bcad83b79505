/** Tests of declared sagas and of limits. */
@NullMarked
package dev.casty.tests.sagas;

import org.jspecify.annotations.NullMarked;
