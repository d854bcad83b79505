/** Lets an actor subscribe to the events of another. Start with {@link dev.casty.topic.Subscribes}. */
@NullMarked
package dev.casty.topic;

import org.jspecify.annotations.NullMarked;
