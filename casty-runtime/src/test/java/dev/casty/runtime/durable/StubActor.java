package dev.casty.runtime.durable;

import dev.casty.Behavior;
import dev.casty.codec.Surroundings;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.durable.fields.InitialValues;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An actor that does nothing. */
final class StubActor implements PersistentActor {
    boolean isInTransaction;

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

    @Override
    public boolean isInTransaction() {
        return isInTransaction;
    }

    @Override
    public String storedPath() {
        return path();
    }

    @Override
    public @Nullable StoredCopies storedCopies() {
        return null;
    }

    @Override
    public boolean rollsBackInPlace() {
        return false;
    }

    @Override
    public boolean existsOnlyByState() {
        return false;
    }

    @Override
    public boolean hasVaryingValues(InitialValues<Object> values) {
        return false;
    }

    @Override
    public long retentionMillis() {
        return 0;
    }

    @Override
    public byte @Nullable [] encodeSpec() {
        return null;
    }

    @Override
    public TombstoneData beforeDeletion() {
        return new TombstoneData(false, null);
    }

    @Override
    public void beforeTombstone() {}
}
