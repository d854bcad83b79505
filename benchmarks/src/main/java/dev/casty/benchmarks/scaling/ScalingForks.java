package dev.casty.benchmarks.scaling;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Outcome;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link Scaling} in new JVMs for each number of actors, and formats the results.
 *
 * @param postgres a JDBC URL, or null for a temporary server
 */
public record ScalingForks(boolean quick, @Nullable String postgres) {
    private static final int RUNS = 3;
    private static final List<Integer> SIZES = List.of(10_000, 100_000, 1_000_000);
    private static final List<Integer> QUICK_SIZES = List.of(3_000);
    private static final List<Column> COLUMNS = List.of(
            new Column("Leave, s", Scaling.LEAVE, NumberFormats::digits),
            new Column("Join, s", Scaling.JOIN, NumberFormats::digits),
            new Column("Failed asks", Scaling.FAILED_ASKS, NumberFormats::whole),
            new Column("Longest ask, s", Scaling.LONGEST_ASK, NumberFormats::digits),
            new Column("Failover, s", Scaling.FAILOVER, NumberFormats::digits),
            new Column("Activating all, s", Scaling.ACTIVATE, NumberFormats::digits),
            new Column("Heap per actor, bytes", Scaling.BYTES_PER_ACTOR, NumberFormats::whole));

    private record Column(String title, String reading, DoubleFunction<String> format) {
        String cell(ForkResults results) {
            return NumberFormats.spread(results.of(reading), format);
        }
    }

    /** Runs the benchmark and returns its section of the results page. */
    public Section measure() throws IOException, SQLException, InterruptedException {
        var table = new Table(row("Active actors", Column::title));
        int failures = 0;
        for (int actors : quick ? QUICK_SIZES : SIZES) {
            var results = new ForkResults();
            for (int run = 0; run < (quick ? 1 : RUNS); run++) {
                results.add(run(actors));
            }
            table.row(row("%,d".formatted(actors), column -> column.cell(results)));
            failures += results.failed();
        }
        return new Section(table.toString(), failures);
    }

    private Outcome run(int actors) throws IOException, SQLException, InterruptedException {
        var name = "scaling-" + actors;
        System.out.println(name + ": starting");
        try (var database = Database.open(postgres)) {
            var arguments = List.of(database.newSchema(), Integer.toString(actors));
            var timeout = Duration.ofMinutes(3).plusMillis(actors / 2);
            var outcome = new ForkedJvm(name, List.of(Scaling.HEAP), Scaling.class, arguments, timeout).run();
            System.out.println(name + ": " + outcome);
            return outcome;
        }
    }

    private static List<String> row(String label, Function<Column, String> cell) {
        return Stream.concat(Stream.of(label), COLUMNS.stream().map(cell)).toList();
    }
}
