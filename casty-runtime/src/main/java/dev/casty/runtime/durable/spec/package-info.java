/**
 * Finds actor classes by their stable names, and serializes their specs. Both are needed to create an actor on another
 * node or in a later run, possibly in another version of the application.
 */
@NullMarked
package dev.casty.runtime.durable.spec;

import org.jspecify.annotations.NullMarked;
