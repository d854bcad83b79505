package dev.casty.runtime.storage.journal;

import dev.casty.Health;
import dev.casty.journal.Draft;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.runtime.storage.readmodel.ViewStore;
import dev.casty.runtime.storage.readmodel.WakeHolds;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.runtime.storage.tenure.Tenure;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A base class for journal decorators, which forwards every call to a delegate.
 *
 * <p>A {@link Draft} is finished immediately and passed to this journal's other {@code append} method, so a decorator
 * that overrides that method sees every write. A decorator that replaces receipts, lets changes coalesce or passes on
 * commits of several entries implements {@link CommitJournal}.
 */
public abstract class ForwardingJournal implements OpenJournal, ReadModels, Scrubbing, Cutting {
    private final OpenJournal delegate;

    protected ForwardingJournal(OpenJournal delegate) {
        this.delegate = delegate;
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        return delegate.readAsync(key);
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        delegate.append(key, sequence, kind, payload, receipt);
    }

    @Override
    public int maxPayloadBytes(String key) {
        return delegate.maxPayloadBytes(key);
    }

    @Override
    public int snapshotThresholdBytes() {
        return delegate.snapshotThresholdBytes();
    }

    @Override
    public @Nullable JournalException lost(String key) {
        return delegate.lost(key);
    }

    @Override
    public long fencingToken(String key) {
        return delegate.fencingToken(key);
    }

    @Override
    public long generation(String key) {
        return delegate.generation(key);
    }

    @Override
    public Optional<Obstacle> obstacle() {
        return delegate.obstacle();
    }

    @Override
    public boolean help(BooleanSupplier done) {
        return delegate.help(done);
    }

    @Override
    public void onWrite(Consumer<JournalWrite> listener) {
        delegate.onWrite(listener);
    }

    @Override
    public List<Figure> figures() {
        return delegate.figures();
    }

    @Override
    public Set<String> keys() {
        return delegate.keys();
    }

    @Override
    public CompletableFuture<KeyPage> listKeys(String prefix, String cursor, int limit) {
        return delegate.listKeys(prefix, cursor, limit);
    }

    @Override
    public CompletableFuture<Long> countStates() {
        return delegate.countStates();
    }

    @Override
    public String kind() {
        return delegate.kind();
    }

    @Override
    public boolean wakesActors() {
        return delegate.wakesActors();
    }

    @Override
    public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
        return delegate.due(nowMillis, againMillis, max);
    }

    @Override
    public boolean keepsQueryableStates() {
        return delegate.keepsQueryableStates();
    }

    @Override
    public @Nullable ViewStore viewStore() {
        return ReadModels.of(delegate).viewStore();
    }

    @Override
    public @Nullable LogStore logStore() {
        return ReadModels.of(delegate).logStore();
    }

    @Override
    public @Nullable RequestStore requestStore() {
        return ReadModels.of(delegate).requestStore();
    }

    @Override
    public @Nullable Tenure tenure() {
        return ReadModels.of(delegate).tenure();
    }

    @Override
    public @Nullable WakeHolds wakeHolds() {
        return ReadModels.of(delegate).wakeHolds();
    }

    @Override
    public List<Health.Reason> warnings() {
        return ReadModels.of(delegate).warnings();
    }

    @Override
    public StoredCopies storedCopies() {
        return delegate instanceof ReadModels models ? models.storedCopies() : () -> null;
    }

    @Override
    public boolean keepsSuperseded() {
        return Scrubbing.isNeededBy(delegate);
    }

    @Override
    public CompletableFuture<?> scrub() {
        return Scrubbing.scrub(delegate);
    }

    @Override
    public boolean canCut() {
        return Cutting.isSupportedBy(delegate);
    }

    @Override
    public JournalCut cut(long maxPauseNanos) {
        return ((Cutting) delegate).cut(maxPauseNanos);
    }

    @Override
    public void close() {
        delegate.close();
    }
}
