/** One short scenario for each rule of effects in {@code docs/reference/limits.md}, on each kind of storage. */
@NullMarked
package dev.casty.tests.rules;

import org.jspecify.annotations.NullMarked;
