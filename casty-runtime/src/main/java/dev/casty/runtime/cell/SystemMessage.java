package dev.casty.runtime.cell;

import dev.casty.runtime.host.ForwardingAddress;
import dev.casty.runtime.host.Watchable;
import dev.casty.runtime.host.Watcher;
import dev.casty.runtime.supervision.Decision;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What cells and timers tell a cell about its life. It goes before all mail, and is handled in whatever state it is. */
sealed interface SystemMessage {
    /** Stop. */
    record Stop() implements SystemMessage {
        static final Stop INSTANCE = new Stop();
    }

    /** Stop, and leave your mail to somebody else. */
    record Retire(ForwardingAddress forwarding) implements SystemMessage {}

    /** Leave memory when no message has come for so long, and your mail to somebody who makes you anew. */
    record PassivateAfter(long idleNanos, ForwardingAddress forwarding) implements SystemMessage {}

    /** No message has come for long enough. */
    record Passivate() implements SystemMessage {
        static final Passivate INSTANCE = new Passivate();
    }

    /** A child failed and waits for its parent's word. */
    record ChildFailed(SupervisedCell child, ActorFailure failure, Decision own, Decision ifRestarted)
            implements SystemMessage {}

    /** What the parent decided about this failure. */
    record Verdict(ActorFailure failure, Decision decision) implements SystemMessage {}

    /** A sibling failed, and this one restarts with it. */
    record RestartWithSibling(Throwable cause, long delayNanos) implements SystemMessage {}

    /** The wait before a restart is over. */
    record BackoffOver(ActorFailure failure) implements SystemMessage {}

    /** A child has stopped for good. */
    record ChildStopped(Cell child) implements SystemMessage {}

    /** Tell {@code watcher} when this actor has stopped. */
    record Watch(Watcher watcher) implements SystemMessage {}

    /** Do not tell {@code watcher} any more. */
    record Unwatch(Watcher watcher) implements SystemMessage {}

    /** An actor that this one watches has stopped. */
    record WatchedStopped(Watchable watched) implements SystemMessage {}

    /** Run a task between two messages. */
    record Run(Runnable task) implements SystemMessage {}

    /** A reminder may be due, or background work has started. */
    record Remind() implements SystemMessage {
        static final Remind INSTANCE = new Remind();
    }

    /** The journal has written, or refused, what this actor has changed. */
    record Settled() implements SystemMessage {
        static final Settled INSTANCE = new Settled();
    }

    /** Tell who is found by these names, one below the other; null if nobody is. */
    record Find(List<String> names, Consumer<@Nullable Cell> found) implements SystemMessage {}

    /** Tell when what was sent before this is handled. */
    record Empty(Drain drain) implements SystemMessage {}

    /** Let somebody look at you, who must be quick and not throw. */
    record Look(Consumer<Cell> seen) implements SystemMessage {}

    /** Say whether you have begun something that nobody else could end. */
    record Examine(UnfinishedWork work) implements SystemMessage {}

    /** Launch {@code successor}, which has taken the name, when this actor has stopped. */
    record LaunchAfter(Cell successor) implements SystemMessage {}
}
