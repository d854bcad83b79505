/**
 * The parts of an in-memory actor: mailboxes, asks, behaviors, timers and supervision.
 * Nothing in this group knows about journals. {@code dev.casty.runtime.cell} assembles the parts.
 */
@NullMarked
package dev.casty.runtime.actor;

import org.jspecify.annotations.NullMarked;
