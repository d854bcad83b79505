/**
 * Works on stored values by their signatures, without their classes. This is how a release keeps the components that
 * another release has added, and erases the sensitive ones.
 */
@NullMarked
package dev.casty.runtime.durable.raw;

import org.jspecify.annotations.NullMarked;
