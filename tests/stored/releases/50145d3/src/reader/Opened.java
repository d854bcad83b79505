package reader;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.StoredJournal;
import java.util.function.Function;

/** A system on a stored journal. */
public final class Opened implements AutoCloseable {
    private final String name;
    private final ActorSystem system;

    public Opened(StoredJournal journal) {
        name = journal.name();
        system = journal.process().build();
    }

    public ActorSystem system() {
        return system;
    }

    /** Compares the description that an actor gives of its state with the expected one. */
    public <R extends ActorRef> R expect(String actor, ActorSpec<R> spec, Function<R, String> read, String expected) {
        R ref = system.actor(actor, spec);
        Check.equal(name + "/" + actor, expected, read.apply(ref));
        return ref;
    }

    @Override
    public void close() {
        system.close();
    }
}
