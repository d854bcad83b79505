package bank;

import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import dev.casty.tests.stored.reader.Tool;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks all {@link Contents} of each journal. In the files, the exported state first replaces the stored one. */
public final class Stored {
    private Stored() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("read", Stored::read, "reread", journal -> check(journal, each -> each::reread)));
    }

    private static void read(StoredJournal journal) throws Exception {
        if (!journal.isDatabase()) {
            Tool.run("import", journal.place(), journal.file("exported.txt"), "--yes");
        }
        check(journal, each -> each::read);
    }

    private static void check(StoredJournal journal, Function<Contents, Check.Attempt> pass) throws Exception {
        var world = new World();
        var system = journal.name().contains("cluster")
                ? journal.nodes(27501, 2, node -> node.provide(World.class, world))
                        .startAll()
                        .getLast()
                : journal.process().provide(World.class, world).build();
        var store = new Contents.Store(system, world, journal.place(), journal.facts());
        var last = journal.isDatabase() ? new StoredLog(store) : new StoredBacklog(store);
        for (var each : List.of(
                new StoredUnknowns(store),
                new StoredRequests(store),
                new StoredDeliveries(store),
                new StoredSagas(store),
                last)) {
            Check.part(each.getClass().getSimpleName(), pass.apply(each));
        }
    }
}
