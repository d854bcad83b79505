package bank;

import dev.casty.ActorSystem;
import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import dev.casty.tests.stored.reader.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks all {@link Contents} of each journal, and rereads those of single processes. */
public final class Stored {
    private Stored() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("read", Stored::read, "reread", Stored::reread));
    }

    private static void read(StoredJournal journal) throws Exception {
        if (journal.name().equals("killed")) {
            // The tool replays the stored edits without the actor's class.
            var export = journal.place() + ".txt";
            Tool.run("export", journal.place(), "/depot-exported", export);
            Tool.run("import", journal.place(), export, "--yes");
        }
        check(journal, each -> each::read);
    }

    private static void reread(StoredJournal journal) throws Exception {
        if (!journal.name().contains("cluster")) {
            check(journal, each -> each::reread);
        }
    }

    private static void check(StoredJournal journal, Function<Contents, Check.Attempt> pass) throws Exception {
        var world = new World();
        var system = switch (journal.name()) {
            case "cluster-killed" -> cluster(journal, 27601, 3, world);
            case "tables-cluster-killed" -> cluster(journal, 27604, 2, world);
            default -> journal.process().provide(World.class, world).build();
        };
        var store = new Contents.Store(system, world, journal.facts());
        var topics = new ArrayList<>(List.of(
                new StoredEdits(store), new StoredValues(store), new StoredAsks(store), new StoredSagas(store)));
        if (journal.name().equals("tables-killed")) {
            topics.add(new StoredBookkeeping(store));
        }
        topics.add(journal.name().equals("cluster-killed") ? new StoredLarge(store) : new StoredTransactions(store));
        topics.forEach(each -> Check.part(each.getClass().getSimpleName(), pass.apply(each)));
    }

    private static ActorSystem cluster(StoredJournal journal, int firstPort, int size, World world) throws Exception {
        return journal.nodes(firstPort, size, node -> node.provide(World.class, world))
                .startAll()
                .getLast();
    }
}
