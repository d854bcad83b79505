package dev.casty.tests.reports;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One release of a generated application.
 *
 * @param changes its differences from the first release
 */
record ReleaseShape(
        int number,
        Set<Change> changes,
        List<Field> fields,
        @Nullable ViewShape view,
        boolean logsEvents,
        boolean hasTills,
        boolean isQueryable,
        List<ProjectionShape> projections) {
    boolean has(Change change) {
        return changes.contains(change);
    }

    /** Returns the unit of the balance, in cents. */
    int unit() {
        return unitAfter(changes);
    }

    static int unitAfter(Set<Change> changes) {
        return changes.contains(Change.MIGRATES_REVERSIBLY) || changes.contains(Change.MIGRATES_ONE_WAY) ? 1 : 100;
    }

    Optional<ProjectionShape> projection(String name) {
        return projections.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
