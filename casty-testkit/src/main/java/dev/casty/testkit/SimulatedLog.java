package dev.casty.testkit;

import dev.casty.Cancellable;
import dev.casty.runtime.storage.readmodel.LockedPartitions;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.LogStore;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionTransactions;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's access to the event log of a {@link SimulatedDatabase}.
 *
 * @param connectionCheck throws while the node can't reach the database
 */
record SimulatedLog(LogStore log, Runnable connectionCheck) implements LogStore {
    private LogStore reached() {
        connectionCheck.run();
        return log;
    }

    @Override
    public List<LogRecord> history(String emitter, long afterId, boolean isReversed, int limit) {
        return reached().history(emitter, afterId, isReversed, limit);
    }

    @Override
    public void rewrite(List<LogRecord> records) {
        reached().rewrite(records);
    }

    @Override
    public @Nullable Cancellable listen(Runnable listener) {
        return log.listen(listener);
    }

    @Override
    public boolean hasLogged(String emitterType) {
        return log.hasLogged(emitterType);
    }

    @Override
    public boolean purge(String emitterType, long beforeMillis) {
        return reached().purge(emitterType, beforeMillis);
    }

    @Override
    public List<Progress> progress() {
        return reached().progress();
    }

    @Override
    public boolean remove(String projection) {
        return reached().remove(projection);
    }

    @Override
    public Cursor open(
            Projector projection,
            @Nullable ProjectionTransactions transactions,
            Consumer<String> warnings,
            Runnable pause) {
        var cursor = reached().open(projection, transactions, warnings, pause);
        return new Cursor() {
            @Override
            public Advance advance(int worker, int limit, Handler handler) throws Exception {
                connectionCheck.run();
                return cursor.advance(worker, limit, handler);
            }

            @Override
            public Skip skip(LockedPartitions partitions, long id) {
                connectionCheck.run();
                return cursor.skip(partitions, id);
            }

            @Override
            public void reportFailure(int worker, String error) {
                connectionCheck.run();
                cursor.reportFailure(worker, error);
            }

            @Override
            public void rebuild(boolean acceptsPurged, Reset reset) throws Exception {
                connectionCheck.run();
                cursor.rebuild(acceptsPurged, reset);
            }

            @Override
            public void close() {
                cursor.close();
            }
        };
    }
}
