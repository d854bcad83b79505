/**
 * The data structures behind an actor's state machine: its stack of behaviors, and the stash of messages that wait for
 * a later behavior. Only the actor's own thread modifies them.
 */
@NullMarked
package dev.casty.runtime.actor.behavior;

import org.jspecify.annotations.NullMarked;
