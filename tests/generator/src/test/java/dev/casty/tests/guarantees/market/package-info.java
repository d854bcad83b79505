/** The actors that a flood overloads, its requests, and the oracle that checks that none of them has taken effect twice, or although it was shed. */
@NullMarked
package dev.casty.tests.guarantees.market;

import org.jspecify.annotations.NullMarked;
