/**
 * Exceptions on their way to a caller: the marker of a declared refusal, and the codecs with which exceptions are sent
 * to other nodes and stored with replies.
 */
@NullMarked
package dev.casty.runtime.actor.failure;

import org.jspecify.annotations.NullMarked;
