package dev.casty.cluster.sharedjournal;

import dev.casty.AskException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.OpenJournal;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses to create an actor whose state was written to the same database by a system without a cluster. That state has
 * another key, so the actor would start empty. The check costs nothing once the database is known to have no such
 * state.
 */
public final class StandaloneStateCheck implements ScopeCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StandaloneStateCheck.class);
    private static final String PREFIX = "/";
    private static final String REMEDY =
            "Stop all nodes, run casty-journal copy URL EMPTY_URL --cluster, and start them on the copy";

    private final OpenJournal journal;
    private final Loop loop;
    private volatile boolean mayHaveStates = true;

    public StandaloneStateCheck(OpenJournal journal, Loop loop) {
        this.journal = journal;
        this.loop = loop;
        var unused = journal.listKeys(PREFIX, "", 1).thenAccept(page -> {
            if (page.keys().isEmpty()) {
                mayHaveStates = !page.isLast();
            } else {
                LOG.warn(
                        "The journal has states of a system without a cluster, whose actors can't run in a cluster. {}",
                        REMEDY);
            }
        });
    }

    @Override
    public void check(String path, EncodedSpec wanted, Consumer<@Nullable Supplier<AskException>> done) {
        if (!mayHaveStates) {
            done.accept(null);
            return;
        }
        var standalone = PREFIX + ActorPaths.withoutScope(path);
        var unused = journal.readAsync(standalone)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    if (stored == null) {
                        done.accept(() -> new QuorumUnavailableException("the journal did not respond: " + failure));
                    } else if (stored.entries().isEmpty()) {
                        done.accept(null);
                    } else {
                        done.accept(() -> new UnknownTypeException(
                                path + " would start with empty state, because a system without a cluster stored it as "
                                        + standalone + ". " + REMEDY));
                    }
                }));
    }
}
