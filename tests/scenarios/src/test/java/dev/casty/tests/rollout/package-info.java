/** Tests of canaries, rollbacks and bulk migrations, with several releases of one application. */
@NullMarked
package dev.casty.tests.rollout;

import org.jspecify.annotations.NullMarked;
