/** Tests of durable state: persistence, rollback and output commit. */
@NullMarked
package dev.casty.tests.durable;

import org.jspecify.annotations.NullMarked;
