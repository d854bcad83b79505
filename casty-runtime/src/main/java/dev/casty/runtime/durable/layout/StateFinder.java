package dev.casty.runtime.durable.layout;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the one state that belongs to an actor, among the keys that its name has in the two layouts. Thread-safe. */
final class StateFinder {
    private static final Logger LOG = LoggerFactory.getLogger(StateFinder.class);
    private static final CompletableFuture<Stored> NOTHING =
            CompletableFuture.completedFuture(new Stored(0, List.of()));

    /** Each refused actor is logged once, up to this many. Callers are always told. */
    private static final int MAX_LOGGED = 100;

    private final OpenJournal journal;
    private final JournalLayout layout;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private @Nullable CompletableFuture<?> marker;

    /** A state, which may be empty, and the layout in which it is continued. */
    record Found(Layout layout, Stored stored) {}

    StateFinder(OpenJournal journal, JournalLayout layout) {
        this.journal = journal;
        this.layout = layout;
        marker = layout.isRecorded() ? NOTHING : null;
        if (!layout.adopts()) {
            LOG.warn("The journal has states that were written {}, whose actors refuse to start", otherMode());
        } else if (layout.home() != layout.own()) {
            LOG.info("The journal was first written {}, and keeps the keys of that mode", otherMode());
        }
    }

    private String otherMode() {
        return layout.own() == Layout.CLUSTER ? "without clustering" : "by a cluster";
    }

    /** Reads an actor's state. The future fails with an {@link AmbiguousStateException} if there are several. */
    CompletableFuture<Found> find(String path) {
        var home = layout.homeOf(path);
        boolean isSingleton = layout.isSingleton(path);
        var atHome = journal.readAsync(layout.keyOf(path, home));
        var away = layout.isMixed() || isSingleton ? journal.readAsync(layout.keyOf(path, home.other())) : NOTHING;
        var namesake = isSingleton ? journal.readAsync(layout.ordinaryKeyOf(path)) : NOTHING;
        return CompletableFuture.allOf(atHome, away, namesake, markerWritten())
                .thenApply(_ -> choose(path, atHome.join(), away.join(), namesake.join()));
    }

    private Found choose(String path, Stored atHome, Stored away, Stored namesake) {
        var home = layout.homeOf(path);
        var homeKey = layout.keyOf(path, home);
        var awayKey = layout.keyOf(path, home.other());
        // A cluster tells a singleton from an ordinary actor with the same name, and a single process doesn't.
        boolean isClusterSingleton = layout.own() == Layout.CLUSTER && layout.isSingleton(path);
        if (exists(atHome)) {
            if (exists(away) && layout.adopts()) {
                throw twoStates(path, homeKey, awayKey);
            } else if (exists(namesake) && !isClusterSingleton && layout.adopts()) {
                throw twoStates(path, homeKey, layout.ordinaryKeyOf(path));
            }
            return new Found(home, atHome);
        } else if (exists(namesake)) {
            throw wouldStartEmpty(path, layout.ordinaryKeyOf(path));
        } else if (isClusterSingleton || !layout.adopts()) {
            if (exists(away)) {
                throw wouldStartEmpty(path, awayKey);
            }
            return new Found(home, atHome);
        }
        // The sequence number of a deleted state keeps a child's reminder from bringing its parent back.
        boolean isAway = exists(away) || (atHome.sequence() == 0 && away.sequence() > 0);
        return isAway ? new Found(home.other(), away) : new Found(home, atHome);
    }

    private static boolean exists(Stored stored) {
        return !stored.entries().isEmpty();
    }

    private AmbiguousStateException twoStates(String path, String one, String other) {
        return refuse(
                path,
                "has two stored states, " + one + " and " + other + ". Stop the application, compare them with"
                        + " casty-journal show, and remove the obsolete one with casty-journal delete --purge");
    }

    private AmbiguousStateException wouldStartEmpty(String path, String key) {
        return refuse(
                path,
                "would start with empty state, because its state is stored as " + key + ". "
                        + (layout.adopts()
                                ? "A singleton and an ordinary actor can't take over each other's state, so spawn it"
                                        + " the way it was first spawned, or give it another name"
                                : "It was written " + otherMode() + ", and this journal doesn't support both modes"));
    }

    private AmbiguousStateException refuse(String path, String problem) {
        if (logged.size() < MAX_LOGGED && logged.add(path)) {
            LOG.error("{} can't start: it {}", path, problem);
        }
        return new AmbiguousStateException(path + " " + problem);
    }

    /** No state is used before the marker is stored. A process that starts later could otherwise miss that state. */
    private synchronized CompletableFuture<?> markerWritten() {
        if (marker == null || marker.isCompletedExceptionally()) {
            marker = writeMarker(journal, layout.marker());
        }
        return marker;
    }

    private static CompletableFuture<?> writeMarker(OpenJournal journal, String key) {
        var written = new CompletableFuture<Boolean>();
        journal.append(key, 1, Entry.Kind.SNAPSHOT, new byte[] {1}, CallbackReceipt.completing(written));
        // Another node may have been faster.
        return written.exceptionallyCompose(failure -> journal.readAsync(key)
                .thenCompose(stored -> exists(stored)
                        ? CompletableFuture.completedFuture(true)
                        : CompletableFuture.failedFuture(failure)));
    }
}
