package dev.casty.tests.reports;

import dev.casty.tests.reports.application.Report;
import dev.casty.tests.workflows.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives a program from a seed. */
final class ProgramGenerator {
    /** Most are keywords of SQL, or columns of Casty's own tables. */
    private static final List<String> FIELD_NAMES =
            List.of("order", "user", "dueSince", "group", "version", "listed", "select");

    private static final List<Set<Change>> EXCLUSIVE = List.of(
            Set.of(Change.ADDS_VIEW, Change.REMOVES_VIEW),
            Set.of(Change.MIGRATES_REVERSIBLY, Change.MIGRATES_ONE_WAY),
            Set.of(Change.ADDS_EMITTER, Change.INCLUDES_EMITTER),
            Set.of(Change.ADDS_EVENT_LOG, Change.INCLUDES_EMITTER));

    private final long seed;
    private final Dice dice;
    private final Setup setup;
    private final List<Field> fields = new ArrayList<>();
    private final Set<Change> changes = EnumSet.noneOf(Change.class);

    private ProgramGenerator(long seed) {
        this.seed = seed;
        dice = new Dice(seed);
        setup = Setup.of(seed);
    }

    static Program generate(long seed) {
        return new ProgramGenerator(seed).program();
    }

    private Program program() {
        chooseChanges();
        int offset = dice.between(0, FIELD_NAMES.size());
        for (int left = dice.between(2, 5); left > 0; left--) {
            var type = fields.isEmpty() && changes.contains(Change.RENAMES_STORED_CONSTANT)
                    ? ValueType.CONSTANT
                    : anyType();
            fields.add(new Field(FIELD_NAMES.get((offset + left) % FIELD_NAMES.size()), type));
        }
        boolean logs = !changes.contains(Change.ADDS_EVENT_LOG);
        boolean alwaysHasTills = logs && !changes.contains(Change.ADDS_EMITTER) && dice.oneIn(3);
        var projections = IntStream.range(0, dice.between(2, 3))
                .mapToObj(each -> projection("report" + each, alwaysHasTills && each > 0))
                .toList();
        // The releases draw the same numbers for their views, which therefore differ only by the changes.
        int viewSeed = dice.between(0, 1 << 30);
        var first = new ReleaseShape(
                1,
                Set.of(),
                List.copyOf(fields),
                changes.contains(Change.ADDS_VIEW) ? null : ViewGenerator.generate(viewSeed, fields, Set.of()),
                logs,
                alwaysHasTills || changes.contains(Change.INCLUDES_EMITTER),
                dice.oneIn(4),
                logs ? projections : List.of());
        var second = second(first, projections, viewSeed);
        return new Program(seed, setup, first, second, new ScriptGenerator(dice, setup, second).steps());
    }

    private void chooseChanges() {
        for (int left = dice.between(2, 7); left > 0; left--) {
            var change = dice.oneOf(List.of(Change.values()));
            // The guide rules out a rolling rollback past a one-way migration.
            boolean isPossible = !(setup.isCluster() && change == Change.MIGRATES_ONE_WAY);
            if (isPossible
                    && EXCLUSIVE.stream()
                            .noneMatch(each -> each.contains(change) && !Collections.disjoint(each, changes))) {
                changes.add(change);
            }
        }
    }

    private ReleaseShape second(ReleaseShape first, List<ProjectionShape> earlier, int viewSeed) {
        if (changes.contains(Change.ADDS_FIELD_AND_COLUMN)) {
            fields.add(new Field(ViewGenerator.ADDED_FIELD, anyType()));
        }
        var projections = new ArrayList<>(earlier);
        boolean includesTills = changes.contains(Change.ADDS_EMITTER) || changes.contains(Change.INCLUDES_EMITTER);
        if (includesTills) {
            projections.set(0, projections.getFirst().withTills());
        }
        if (changes.contains(Change.REMOVES_PROJECTION)) {
            projections.removeLast();
        }
        if (changes.contains(Change.ADDS_PROJECTION)) {
            projections.add(projection("added", false));
        }
        if (changes.contains(Change.CHANGES_PARTITIONS)) {
            projections.replaceAll(each -> each.withPartitions(each.partitions() % 3 + 1));
        }
        return new ReleaseShape(
                2,
                changes,
                List.copyOf(fields),
                changes.contains(Change.REMOVES_VIEW) ? null : ViewGenerator.generate(viewSeed, fields, changes),
                true,
                first.hasTills() || includesTills,
                first.isQueryable(),
                List.copyOf(projections));
    }

    private ProjectionShape projection(String name, boolean includesTills) {
        boolean sharesLines = dice.oneIn(3);
        // Only an upsert is safe for a line that several partitions write.
        var styles = Stream.generate(
                        () -> sharesLines ? Report.Style.UPSERT : dice.oneOf(List.of(Report.Style.values())))
                .limit(3)
                .toList();
        return new ProjectionShape(
                name + Program.id(seed), dice.oneOf(List.of(1, 1, 2, 3)), sharesLines, includesTills, styles);
    }

    private ValueType anyType() {
        return dice.oneOf(List.of(ValueType.values()));
    }
}
