/** The mark on a message that has left a repeatable turn before its commit, and that therefore may only read. */
@NullMarked
package dev.casty.runtime.actor.origin;

import org.jspecify.annotations.NullMarked;
