/**
 * Converts serialized actor states to JSON, so that they can be queried with SQL. It works from the bytes and their
 * signatures, without the actors' classes.
 */
@NullMarked
package dev.casty.runtime.durable.json;

import org.jspecify.annotations.NullMarked;
