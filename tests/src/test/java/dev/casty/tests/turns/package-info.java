/** The commit and the rollback of a turn. */
@NullMarked
package dev.casty.tests.turns;

import org.jspecify.annotations.NullMarked;
