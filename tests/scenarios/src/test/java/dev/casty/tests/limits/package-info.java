/** Tests of {@code @Limit}. */
@NullMarked
package dev.casty.tests.limits;

import org.jspecify.annotations.NullMarked;
