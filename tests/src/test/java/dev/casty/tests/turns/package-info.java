/** The commit and the rollback of a turn, with version 3 of the defaults. */
@NullMarked
package dev.casty.tests.turns;

import org.jspecify.annotations.NullMarked;
