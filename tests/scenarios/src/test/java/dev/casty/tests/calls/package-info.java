/** Tests of calls, their results, and {@code once} requests. */
@NullMarked
package dev.casty.tests.calls;

import org.jspecify.annotations.NullMarked;
