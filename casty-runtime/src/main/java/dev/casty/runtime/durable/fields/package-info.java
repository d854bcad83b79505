/**
 * Dirty checking and recovery for the fields of a durable actor. A tracker for each field detects what a handler has
 * changed, and stored fields are migrated and restored into new instances.
 */
@NullMarked
package dev.casty.runtime.durable.fields;

import org.jspecify.annotations.NullMarked;
