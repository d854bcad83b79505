/** The actors that floods overload. The older release compiles them with version 2 of the defaults, which sheds nothing. */
@NullMarked
package dev.casty.tests.guarantees.stalls;

import org.jspecify.annotations.NullMarked;
