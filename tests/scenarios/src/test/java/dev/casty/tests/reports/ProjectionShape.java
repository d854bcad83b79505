package dev.casty.tests.reports;

import dev.casty.tests.reports.application.Report;
import java.util.List;

/**
 * A projection of one release.
 *
 * @param sharesLines whether many emitters add to the same lines, instead of each to its own
 * @param styles how its handlers write, in turn
 */
record ProjectionShape(
        String name, int partitions, boolean sharesLines, boolean includesTills, List<Report.Style> styles) {
    String className() {
        return Field.capitalized(name);
    }

    ProjectionShape withPartitions(int changed) {
        return new ProjectionShape(name, changed, sharesLines, includesTills, styles);
    }

    ProjectionShape withTills() {
        return new ProjectionShape(name, partitions, sharesLines, true, styles);
    }
}
