package market;

import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import dev.casty.tests.stored.reader.Tool;
import java.util.Map;

/** Checks the {@link Contents} of each journal and backup, and rereads the killed journals of single processes. */
public final class Stored {
    private Stored() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("read", Stored::read, "reread", Stored::reread));
    }

    private static void read(StoredJournal journal) throws Exception {
        if (journal.name().endsWith("backup")) {
            contents(restore(journal)).read();
            return;
        }
        contents(journal).read();
        if (!journal.isDatabase() && !journal.name().contains("cluster")) {
            var empty = journal.sibling("imported");
            Tool.run("import", empty.place(), journal.file(journal.name() + ".export"));
            contents(empty).readRequests();
        }
    }

    private static void reread(StoredJournal journal) throws Exception {
        if (!journal.name().contains("cluster") && !journal.name().endsWith("backup")) {
            contents(journal).reread();
        }
    }

    private static StoredJournal restore(StoredJournal backup) throws Exception {
        var restored = backup.sibling("restored");
        var place = restored.place();
        if (backup.name().contains("cluster")) {
            Tool.run("restore", backup.place(), place + "/node-1", place + "/node-2", place + "/node-3");
        } else {
            Tool.run("restore", backup.place(), place);
        }
        return restored;
    }

    private static Contents contents(StoredJournal journal) throws Exception {
        return new Contents(Market.start(journal, new World(false)), journal.facts(), Market.defaults(journal));
    }
}
