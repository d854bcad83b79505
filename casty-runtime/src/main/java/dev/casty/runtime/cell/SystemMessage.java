package dev.casty.runtime.cell;

import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.supervision.SupervisionDecision;
import org.jspecify.annotations.Nullable;

/** A lifecycle signal to an actor. It overtakes ordinary messages and is handled in every {@link CellState}. */
sealed interface SystemMessage {
    record Stop() implements SystemMessage {
        static final Stop INSTANCE = new Stop();
    }

    /** Stops the actor because its system is closing. */
    record Shutdown() implements SystemMessage {
        static final Shutdown INSTANCE = new Shutdown();
    }

    /** Stops the actor and forwards its unhandled messages. */
    record Retire(ForwardingAddress forwarding) implements SystemMessage {}

    /** The idle timeout for passivation has expired. */
    record Passivate() implements SystemMessage {
        static final Passivate INSTANCE = new Passivate();
    }

    record Verdict(ActorFailure failure, SupervisionDecision decision) implements SystemMessage {}

    record RestartWithSibling(Throwable cause, long delayNanos) implements SystemMessage {}

    record BackoffOver(ActorFailure failure) implements SystemMessage {}

    record Watch(Watcher watcher) implements SystemMessage {}

    record Unwatch(Watcher watcher) implements SystemMessage {}

    record WatchedStopped(Watchable watched) implements SystemMessage {}

    /** Runs a task between two messages. The task must be fast and must not throw. */
    record Run(Runnable task) implements SystemMessage {}

    /** A reminder may be due, or background work has started. */
    record Remind() implements SystemMessage {
        static final Remind INSTANCE = new Remind();
    }

    /** The journal has written or rejected some of the actor's changes. */
    record Settled() implements SystemMessage {
        static final Settled INSTANCE = new Settled();
    }

    /** A node in a cell's stack of pending system messages. */
    final class Link {
        final SystemMessage message;

        @Nullable
        Link next;

        Link(SystemMessage message, @Nullable Link next) {
            this.message = message;
            this.next = next;
        }

        /** Reverses the stack in place, and returns its oldest node. */
        static @Nullable Link reverse(@Nullable Link newest) {
            Link reversed = null;
            for (var link = newest; link != null; ) {
                var older = link.next;
                link.next = reversed;
                reversed = link;
                link = older;
            }
            return reversed;
        }
    }
}
