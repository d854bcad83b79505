/** The kinds of unfinished work that an actor can have, and the departures that wait for each. */
@NullMarked
package dev.casty.runtime.actor.work;

import org.jspecify.annotations.NullMarked;
