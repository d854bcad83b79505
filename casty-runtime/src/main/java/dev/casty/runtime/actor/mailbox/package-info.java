/**
 * The unbounded and bounded multi-producer, single-consumer queues in which messages wait for their actor. They hold
 * plain messages or envelopes, and interpret neither.
 */
@NullMarked
package dev.casty.runtime.actor.mailbox;

import org.jspecify.annotations.NullMarked;
