/**
 * The inputs and results of a turn: the ways in which a message arrives, the endings of its handler, and the rules that depend on the
 * version of the defaults.
 */
@NullMarked
package dev.casty.runtime.actor.turn;

import org.jspecify.annotations.NullMarked;
