/**
 * Follows objects through an actor's source text, to learn which fields refer to the same object and where it was
 * created. Types are not resolved, so calls are recognized by name, and code in other classes is assumed to keep its
 * arguments.
 */
@NullMarked
package dev.casty.processor.read.flow;

import org.jspecify.annotations.NullMarked;
