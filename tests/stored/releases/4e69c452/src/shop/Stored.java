package shop;

import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Checks all {@link Contents} of each journal. A single process reads the switched tables, which a cluster wrote last.
 */
public final class Stored {
    private Stored() {}

    static void main(String[] args) {
        Passes.run(
                args,
                Map.of(
                        "read",
                        journal -> check(journal, each -> each::read),
                        "reread",
                        journal -> check(journal, each -> each::reread)));
    }

    private static void check(StoredJournal journal, Function<Contents, Check.Attempt> pass) throws Exception {
        var world = new World();
        var system = journal.name().contains("cluster")
                ? journal.nodes(27401, 3, node -> node.provide(World.class, world))
                        .startAll()
                        .getLast()
                : journal.process().provide(World.class, world).build();
        var store = new Contents.Store(system, world, journal.place(), journal.facts());
        // The erasures come last, because they take a while to complete and include those of the log.
        var topics = new ArrayList<>(List.of(
                new StoredRequests(store),
                new StoredViews(store),
                new StoredSagas(store),
                new StoredChannels(store),
                new StoredLimits(store),
                new StoredErasures(store)));
        if (journal.name().startsWith("tables")) {
            topics.add(1, new StoredLog(store));
        }
        topics.forEach(each -> Check.part(each.getClass().getSimpleName(), pass.apply(each)));
    }
}
