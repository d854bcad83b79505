package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.postgres.Freezer.Fault;
import dev.casty.testkit.postgres.PostgresServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Freezes a process beyond its lease before a statement of the lease protocol, while another one writes. No read may be
 * stale, and no confirmed write missing.
 *
 * <p>A numeric depth and the check before a release run all points, and other builds a sample. {@code -Dcasty.freeze}
 * selects points by a regular expression, and {@code -Dcasty.freeze.pairs} sets how many run at once.
 */
@Slow
class FreezeTest {
    private static final boolean RUNS_ALL = Depth.of(0, 0, 1) > 0;
    private static final int PAIRS = Integer.getInteger("casty.freeze.pairs", RUNS_ALL ? 8 : 3);

    private static PostgresServer server;

    @BeforeAll
    static void startServer() {
        TestDatabase.assumeInstalled();
        server = PostgresServer.start("max_connections=300");
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    private static Sql newSchema() {
        return new Sql(server.url(), TestDatabase.schema());
    }

    private static FreezeSweep sweep(Function<Sql, FreezeScript> script) {
        return new FreezeSweep(() -> script.apply(newSchema()), PAIRS);
    }

    @Test
    void aLeaseThatIsOfferedBackHidesNoEviction() {
        try (var sweep = sweep(HandoverFreezeScript::new)) {
            var all = sweep.discover(List.of("write", "repeat a batch"));
            var points = List.of(
                    first(all, "hold: .*heartbeatIfDue.* Instances.heartbeat.*", Fault.NONE),
                    first(all, "write: .*WriterSession.write.*", Fault.LOST_REQUEST),
                    first(all, "repeat a batch: Handover.renew.* BEGIN.*", Fault.NONE));

            var missed = sweep.run(points);

            assertThat(missed).as("points that were not reached: %s", missed).isEmpty();
        }
    }

    private static FreezePoint first(List<FreezePoint> points, String pattern, Fault fault) {
        return points.stream()
                .filter(each -> each.toString().matches(pattern) && each.fault() == fault && each.isOfferedBack())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no point matches " + pattern + " in " + points));
    }

    @Test
    void anInstanceCanBeFrozenAtAnyStatement() {
        runPoints(HandoverFreezeScript::new, 3);
    }

    @Test
    void aNodeCanBeFrozenAtAnyStatement() {
        runPoints(ClusterFreezeScript::new, 2);
    }

    /** A sample is drawn from the periodic statements and one further step, because discovering all steps takes long. */
    private static void runPoints(Function<Sql, FreezeScript> script, int sampleSize) {
        var filter = Pattern.compile(System.getProperty("casty.freeze", ""));
        Seeds.once(seed -> {
            var random = new Random(seed);
            try (var sweep = sweep(script)) {
                var all = sweep.discover(sample(sweep.steps(), 1, random)).stream()
                        .filter(each -> filter.matcher(each.toString()).find())
                        .toList();
                var points = sample(all, sampleSize, random);
                assertThat(points).as("freeze points").isNotEmpty();
                System.out.println("running " + points.size() + " freeze points");
                var missed = sweep.run(points);
                System.out.println(points.size() - missed.size() + " freeze points passed, and " + missed.size()
                        + " were not reached");
                if (RUNS_ALL) {
                    assertThat(missed)
                            .as("points that were not reached: %s", missed)
                            .hasSizeLessThanOrEqualTo(points.size() / 4);
                }
            }
        });
    }

    private static <T> List<T> sample(List<T> all, int size, Random random) {
        var shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return RUNS_ALL ? shuffled : shuffled.subList(0, Math.min(size, all.size()));
    }

    @Test
    void anInstanceSeesWhatAClusterHasWrittenDuringItsFreeze() {
        var sql = newSchema();
        var freezer = new Freezer();
        var book = new GuestbookOracle(1, "the actor");
        try (var instance = new HandoverFreezeScript(sql).start(freezer)) {
            book.sign(instance);
            freezer.freeze();
            try (var node = new ClusterFreezeScript(sql).start(new Freezer())) {
                FreezeScript.sign(book, node);
            } finally {
                freezer.thaw();
            }

            book.read(instance);
        }
    }
}
