/** The pool of generated programs, the actors that use it, and the rules for its jobs. */
@NullMarked
package dev.casty.tests.guarantees.pools;

import org.jspecify.annotations.NullMarked;
