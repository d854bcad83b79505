package dev.casty.runtime.actor.host;

import dev.casty.journal.Entry;
import dev.casty.runtime.actor.mailbox.Envelope;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request to an actor to three-way merge a divergent version of its state into its own, between two messages. */
public final class StateMergeRequest extends Envelope {
    private final List<Entry> base;
    private final List<Entry> theirs;
    private final Merger merger;
    private final Consumer<@Nullable Throwable> done;

    /** The merge function. */
    @FunctionalInterface
    public interface Merger {
        /**
         * Merges into the actor's instance.
         *
         * @param ours the instance that handles messages
         * @param base a temporary instance with the state of the common ancestor
         * @param theirs a temporary instance with the divergent state
         * @return true if the versions were merged, or false if one of them has replaced the other
         */
        boolean run(Object ours, Object base, Object theirs);
    }

    /**
     * Creates a request.
     *
     * @param base the journal entries of the common ancestor
     * @param theirs the journal entries of the divergent state
     * @param done receives the failure, or null; called on the actor's thread, or on another if the actor has stopped
     */
    public StateMergeRequest(List<Entry> base, List<Entry> theirs, Merger merger, Consumer<@Nullable Throwable> done) {
        this.base = List.copyOf(base);
        this.theirs = List.copyOf(theirs);
        this.merger = merger;
        this.done = done;
    }

    public List<Entry> base() {
        return base;
    }

    public List<Entry> theirs() {
        return theirs;
    }

    /** Runs the merge function; see {@link Merger#run}. */
    public boolean run(Object ours, Object baseInstance, Object theirInstance) {
        return merger.run(ours, baseInstance, theirInstance);
    }

    /** Reports completion, with the failure if there was one. */
    public void done(@Nullable Throwable thrown) {
        done.accept(thrown);
    }

    @Override
    public Object message() {
        return "a reconciliation";
    }
}
