package dev.casty.benchmarks.services;

import dev.casty.benchmarks.workload.VirtualThreads;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;

/** Runs sagas as DBOS workflows. A step only records its result, which is the least that a step can cost. */
public final class DbosSagas implements AutoCloseable {
    private final DBOS dbos;
    private final Booking bookings;

    /** Public, like its implementation, because DBOS invokes it through a proxy. */
    public interface Booking {
        /** Returns the number of steps that were done. */
        long book(int steps);
    }

    /** The workflow. */
    public record BookingWorkflow(DBOS dbos) implements Booking {
        @Override
        @Workflow
        public long book(int steps) {
            long done = 0;
            for (int step = 0; step < steps; step++) {
                done += dbos.runStep(() -> 1, "step-" + step);
            }
            return done;
        }
    }

    DbosSagas(String url) throws SQLException {
        try (var connection = DriverManager.getConnection(url)) {
            dbos = new DBOS(DBOSConfig.defaults("sagas")
                    .withDatabaseUrl(url)
                    .withDbUser(connection.getMetaData().getUserName())
                    .withDbPassword("unused"));
        }
        bookings = dbos.registerProxy(Booking.class, new BookingWorkflow(dbos));
        dbos.launch();
    }

    /** Runs sagas concurrently, and returns the number of steps that were done. */
    long run(int sagas, int steps) throws InterruptedException, ExecutionException {
        return VirtualThreads.divide(sagas, sagas, (first, count) -> bookings.book(steps));
    }

    @Override
    public void close() {
        dbos.close();
    }
}
