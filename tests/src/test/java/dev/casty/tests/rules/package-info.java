/** One short scenario for each rule of {@code docs/guide/delivery-guarantees.md}, on each kind of storage. */
@NullMarked
package dev.casty.tests.rules;

import org.jspecify.annotations.NullMarked;
