/**
 * The inputs and results of a turn: the ways in which a message arrives, and the endings of its handler.
 */
@NullMarked
package dev.casty.runtime.actor.turn;

import org.jspecify.annotations.NullMarked;
