/**
 * Streams the events of an actor to readers on any node. Readers pull, and no subscription is stored anywhere.
 *
 * <pre>
 * on the reader's node                                    on the actor's node
 * EventSubscription --+                   Read
 * EventSubscription --+-- EventFeed  -----------------&gt;   the actor, which answers with an EventPage
 * EventSubscription --+              -----------------&gt;   EventWatches, which answers when the actor emits again
 *                                         Wait
 * </pre>
 *
 * <p>Waiting is separate from reading so that it doesn't involve the actor, which can be passivated meanwhile.
 */
@NullMarked
package dev.casty.runtime.durable.effects.stream;

import org.jspecify.annotations.NullMarked;
