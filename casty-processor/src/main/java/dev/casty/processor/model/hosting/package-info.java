/** Describes where and when the system runs an actor class: its role, its pool, its schedules and its subscriptions. */
@NullMarked
package dev.casty.processor.model.hosting;

import org.jspecify.annotations.NullMarked;
