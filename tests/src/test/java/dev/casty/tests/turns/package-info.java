/** What a turn commits and what its rollback undoes, with version 3 of the defaults. */
@NullMarked
package dev.casty.tests.turns;

import org.jspecify.annotations.NullMarked;
