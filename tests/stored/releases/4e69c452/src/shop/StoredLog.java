package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;
import static dev.casty.tests.stored.reader.Check.that;

import dev.casty.stream.Logged;
import dev.casty.tests.stored.reader.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The event log, with erased, deleted and expired emitters, and two projections that are partway through it. */
final class StoredLog extends Contents {
    private static final List<String> TILLS = List.of("a", "b", "c", "closed", "erased", "later");

    StoredLog(Store store) {
        super(store);
    }

    private TillRef till(String name) {
        return TillRef.of(system, name);
    }

    private void sell(int number) {
        for (var name : TILLS) {
            boolean isSecret = number <= 6 && name.matches("erased|later");
            till(name)
                    .once("sell " + number)
                    .ask(new Till.Sell(number, isSecret ? StoredErasures.SECRET + name : "public"));
        }
    }

    private static String describe(Stream<Logged<Till.Event>> events) {
        return events.map(each -> String.join(
                        " ", each.emitter(), each.key(), each.position().text(), "" + each.time(), "" + each.event()))
                .toList()
                .toString();
    }

    private void await(String projection) throws Exception {
        that(
                projection + " doesn't catch up",
                patiently(() -> system.projections().await(projection, Check.PATIENCE)));
    }

    private void start() {
        system.projections().start(new SalesProjector(new Sales(world)));
        system.projections().start(new AuditProjector(new Audit(world)));
    }

    @Override
    void read() throws Exception {
        for (var name : TILLS) {
            soon(
                    "the history of till " + name,
                    store.then().get("same-history-" + name),
                    () -> describe(till(name).history().stream()));
        }
        soon(
                "a token of the release",
                List.of(new Till.Sold(5, "public")),
                () -> till("b")
                        .history()
                        .newestFirst()
                        .page(1, store.then().get("same-history-token"))
                        .map(Logged::event)
                        .items());
        soon(
                "the projections that are behind",
                List.of("audit", "sales"),
                () -> system.projections().status().stream()
                        .filter(each -> each.behind() > 0)
                        .map(each -> each.name())
                        .toList());
        start();
        hasResumed("same-sale");
        verify(9);
        that("the rebuild has started over", !world.facts.containsKey("rebuilt"));
        patiently(() ->
                till("later").askAsync(new Till.Forget()).toCompletableFuture().join());
    }

    @Override
    void reread() throws Exception {
        start();
        verify(10);
        patiently(() -> {
            system.projections().rebuild("sales");
            return null;
        });
        verify(11);
        equal(
                "erased events after a rebuild",
                List.of("till-erased 6", "till-later 9"),
                sql.run("SELECT emitter || ' ' || count(*) FROM report WHERE email = 'erased' GROUP BY emitter ORDER"
                        + " BY 1"));
    }

    /** Adds an event to each till. Both projections must then have applied every event once, and in order. */
    private void verify(int next) throws Exception {
        sell(next);
        var expected = new ArrayList<String>();
        for (var name : TILLS) {
            var numbers = new ArrayList<>(range(1, next));
            if (name.equals("a")) {
                numbers.add(6, 100);
            }
            expected.add("till-" + name + " " + numbers);
        }
        await("sales");
        equal("sales", expected, report("sales"));
        expected.addFirst("door [1, 2, 3]");
        await("audit");
        equal("audit", expected, report("audit"));
    }

    /**
     * Returns each emitter with the numbers that a projection has applied. The table has no unique key, so a repeated
     * event shows.
     */
    private List<String> report(String projection) throws Exception {
        return sql.run("SELECT emitter || ' [' || string_agg(number::text, ', ' ORDER BY id) || ']' FROM report"
                + " WHERE projection = '" + projection + "' GROUP BY emitter ORDER BY emitter COLLATE \"C\"");
    }
}
