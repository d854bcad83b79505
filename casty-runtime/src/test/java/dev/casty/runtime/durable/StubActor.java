package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.codec.Surroundings;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An actor that does nothing. */
final class StubActor implements PersistentActor {
    @Override
    public String messageName() {
        return "";
    }

    @Override
    public long wallMillis() {
        return 0;
    }

    @Override
    public void settleSoon() {}

    @Override
    public String path() {
        return "/cart";
    }

    @Override
    public Surroundings surroundings() {
        throw new UnsupportedOperationException("no state is written here");
    }

    @Override
    public Object instance() {
        return this;
    }

    @Override
    public List<Behavior> behaviors() {
        return List.of();
    }

    @Override
    public void requestStop() {}

    @Override
    public void wakeAt(long wakeMillis, OpenJournal journal) {}

    @Override
    public void writeRejected(@Nullable JournalException cause) {}
}
