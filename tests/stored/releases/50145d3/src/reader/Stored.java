package reader;

import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import java.util.Map;

/** Checks each journal.  */
public final class Stored {
    private Stored() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("read", Stored::read));
    }

    private static void read(StoredJournal journal) throws Exception {
        switch (journal.name()) {
            case "values" -> {
                Read.values(journal);
                Read.edits(journal);
            }
            case "deleted" -> Read.deleted(journal);
            case "long" -> Read.longer(journal);
            case "large" -> Read.large(journal);
            case "snapshots" -> Read.snapshots(journal);
            case "killed" -> Read.killed(journal);
            default -> Trio.read(journal);
        }
    }
}
