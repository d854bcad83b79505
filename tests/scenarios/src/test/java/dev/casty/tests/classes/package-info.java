/**
 * Checks that a durable actor keeps its state if it compiles. {@link dev.casty.tests.classes.Blueprint} writes a user's
 * classes from a seed, and {@link dev.casty.tests.classes.Checker} compares the actor with a plain object of its class.
 */
@NullMarked
package dev.casty.tests.classes;

import org.jspecify.annotations.NullMarked;
