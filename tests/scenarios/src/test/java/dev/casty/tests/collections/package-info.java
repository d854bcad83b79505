/**
 * Checks every kind of collection field with every kind of element: what is recovered, and how much is written.
 */
@NullMarked
package dev.casty.tests.collections;

import org.jspecify.annotations.NullMarked;
