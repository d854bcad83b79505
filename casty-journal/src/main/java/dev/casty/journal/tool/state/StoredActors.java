package dev.casty.journal.tool.state;

import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.JournalView;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Indexes the actors in a journal by path, and separates them from the cluster's metadata keys. */
public final class StoredActors {
    private final SortedMap<String, StoredActor> actors = new TreeMap<>();
    private final Set<String> metadataKeys = new HashSet<>();
    private final JournalLocation location;

    public StoredActors(JournalView view, JournalLocation location) {
        this.location = location;
        for (var key : view.keys()) {
            var form = location.formOf(key.key());
            var path = form.path(key.key());
            if (path == null) {
                metadataKeys.add(key.key());
            } else {
                actors.put(path, new StoredActor(path, key, form));
            }
        }
    }

    /** Returns the actors, sorted by path. */
    public Collection<StoredActor> all() {
        return actors.values();
    }

    /** An action that reads an actor from the journal. */
    public interface Visitor {
        void visit(StoredActor actor) throws IOException;
    }

    /** Visits the actors in the order of their paths, and reports the progress. */
    public void forEach(Visitor visitor) throws IOException {
        try (var step = location.progress().begin("decoding", "actors", actors.size())) {
            for (var each : actors.values()) {
                visitor.visit(each);
                step.advance(1);
            }
        }
    }

    /** Returns an actor's children and their descendants. */
    public List<StoredActor> below(StoredActor ancestor) {
        var prefix = ancestor.path() + "/";
        return actors.tailMap(prefix).values().stream()
                .takeWhile(each -> each.path().startsWith(prefix))
                .filter(each -> !each.key().isDeleted())
                .toList();
    }

    /** Returns the number of keys that belong to no actor. */
    public int metadataKeyCount() {
        return metadataKeys.size();
    }

    public boolean has(String path) {
        return actors.containsKey(path);
    }

    /** Finds an actor by its path, or by the escaped form in which a path with unprintable characters is shown. */
    public StoredActor get(String path) {
        var actor = actors.get(path);
        if (actor != null) {
            return actor;
        }
        var printed = actors.values().stream()
                .filter(each -> Text.printable(each.path()).equals(path))
                .toList();
        if (printed.size() == 1) {
            return printed.getFirst();
        }
        throw new UsageException(
                metadataKeys.contains(path)
                        ? Text.printable(path) + " is not an actor: this key holds cluster metadata, such as agreed"
                                + " values and actor locations"
                        : "the journal in " + location + " has no actor " + Text.printable(path)
                                + Suggestions.hint(path, actors.keySet()) + "; `casty-journal list " + location
                                + "` shows its actors" + Text.localeHint(path));
    }
}
