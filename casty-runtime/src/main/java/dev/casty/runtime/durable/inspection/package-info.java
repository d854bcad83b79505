/**
 * Decodes actor states, reminders and deliveries for inspectors and tools. It works from the serialized bytes, without
 * the actors' classes.
 */
@NullMarked
package dev.casty.runtime.durable.inspection;

import org.jspecify.annotations.NullMarked;
