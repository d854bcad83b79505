package shop;

import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import dev.casty.tests.stored.reader.Tool;
import java.util.Map;

/**
 * Checks the {@link Contents} of each journal. In {@code stopped}, the exported state first replaces the stored one.
 */
public final class Stored {
    private Stored() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("read", Stored::read));
    }

    private static void read(StoredJournal journal) throws Exception {
        if (journal.name().equals("stopped")) {
            Tool.run("import", journal.place(), journal.file("exported.txt"), "--yes");
        }
        var world = new World();
        if (journal.name().contains("cluster")) {
            var nodes =
                    journal.nodes(journal.isDatabase() ? 27304 : 27301, 3, node -> node.provide(World.class, world));
            new Contents(nodes.startAll().getLast(), world).read(journal, nodes.journal(3));
        } else {
            var open = journal.journal();
            new Contents(
                            journal.process()
                                    .journal(open)
                                    .provide(World.class, world)
                                    .build(),
                            world)
                    .read(journal, open);
        }
    }
}
