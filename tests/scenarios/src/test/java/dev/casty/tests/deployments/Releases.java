package dev.casty.tests.deployments;

import dev.casty.tests.deployments.Type.Part;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The two releases of one generated actor.
 *
 * @param changedNames the names by which a refusal may refer to the changes
 */
record Releases(long seed, Program before, Program after, List<Change> changes, List<String> changedNames) {
    /** Two seeds in three have one change, so that a finding is usually minimal. The others have three. */
    static Releases of(long seed) {
        var releases = new Releases(seed, new Program(seed), new Program(seed), new ArrayList<>(), new ArrayList<>());
        int count = releases.after.oneIn(3) ? 3 : 1;
        while (releases.changes.size() < count) {
            var change = releases.after.oneOf(weighted());
            var names = change.applyTo(releases.after, releases.before);
            if (!names.isEmpty()) {
                releases.changes.add(change);
                releases.changedNames.addAll(names);
            }
        }
        return releases;
    }

    /** Components have the most combinations, and many programs lack the event to add one to. */
    private static List<Change> weighted() {
        var changes = new ArrayList<>(List.of(Change.values()));
        for (int i = 0; i < 2; i++) {
            changes.addAll(
                    List.of(Change.ADD_STATE_COMPONENT, Change.ADD_MESSAGE_COMPONENT, Change.ADD_EVENT_COMPONENT));
        }
        return changes;
    }

    String label() {
        return changes.size() == 1 ? changes.getFirst().name() : "SEVERAL";
    }

    /** Returns the parts that either release marks as sensitive. */
    Set<String> sensitive() {
        var names = new HashSet<>(before.sensitive);
        names.addAll(after.sensitive);
        return names;
    }

    /** Returns the parts that only the new release has. */
    Set<String> added() {
        var names = after.parts().map(Part::name).collect(Collectors.toCollection(HashSet::new));
        before.parts().map(Part::name).forEach(names::remove);
        return names;
    }

    boolean needsDatabase() {
        return before.carriers.keySet().stream().anyMatch(Carrier::needsDatabase);
    }
}
