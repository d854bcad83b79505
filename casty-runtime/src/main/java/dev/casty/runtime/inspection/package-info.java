/**
 * Decodes actor states, reminders and deliveries for inspectors and tools. It works from the serialized bytes, without
 * the actors' classes.
 */
@NullMarked
package dev.casty.runtime.inspection;

import org.jspecify.annotations.NullMarked;
