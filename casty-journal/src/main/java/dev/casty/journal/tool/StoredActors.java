package dev.casty.journal.tool;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Indexes the actors in a journal by path, and separates them from the cluster's metadata keys. */
final class StoredActors {
    private final SortedMap<String, StoredActor> actors = new TreeMap<>();
    private final Set<String> notes = new HashSet<>();
    private final Place place;

    StoredActors(Contents contents, Place place) {
        this.place = place;
        for (var key : contents.keys()) {
            var form = place.formOf(key.key());
            var path = form.path(key.key());
            if (path == null) {
                notes.add(key.key());
            } else {
                actors.put(path, new StoredActor(path, key, form));
            }
        }
    }

    /** Returns the actors, sorted by path. */
    Collection<StoredActor> all() {
        return actors.values();
    }

    /** Returns the number of keys that belong to no actor. */
    int notes() {
        return notes.size();
    }

    boolean has(String path) {
        return actors.containsKey(path);
    }

    /** Finds an actor by its path, or by the escaped form in which a path with unprintable characters is shown. */
    StoredActor get(String path) {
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
                notes.contains(path)
                        ? Text.printable(path) + " is not an actor: this key holds cluster metadata, such as agreed"
                                + " values and actor locations"
                        : "the journal in " + place + " has no actor " + Text.printable(path)
                                + Nearest.hint(path, actors.keySet()) + "; `casty-journal list " + place
                                + "` shows its actors" + Text.mangled(path));
    }
}
