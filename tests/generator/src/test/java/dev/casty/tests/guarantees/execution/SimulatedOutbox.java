package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.journal.KeyedMessages;
import dev.casty.postgres.outbox.OldestRow;
import dev.casty.postgres.outbox.OutboxRow;
import dev.casty.postgres.outbox.OutboxTable;
import dev.casty.postgres.outbox.ReceiverScan.Quota;
import dev.casty.tests.guarantees.trace.Observation.TransactionCommitted;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An outbox table in memory, which is backed up and restored together with the actors. Only for simulations. */
final class SimulatedOutbox {
    private static final int BATCH_ROWS = 2;

    /** From a round trip to longer than a failover. */
    private static final List<Integer> PAUSES_MILLIS = List.of(1, 1, 5, 20, 300, 2_000, 7_000);

    private final World world;
    private final SplittableRandom random;
    private Map<UUID, OutboxRow> rows = new TreeMap<>();
    private Map<UUID, OutboxRow> backup = Map.of();
    private long lastId;
    private int epoch;

    SimulatedOutbox(World world) {
        this.world = world;
        random = new SplittableRandom(world.program().seed());
    }

    /** Ids increase, so they also order the rows. */
    UUID newId() {
        return new UUID(0, ++lastId);
    }

    /** Inserts rows, and returns the task that commits them. A restore aborts the open transactions. */
    Runnable insert(int transaction, List<KeyedMessages.Encoded> messages) {
        int began = epoch;
        var inserted =
                messages.stream().map(each -> new OutboxRow(newId(), each)).toList();
        return () -> {
            if (began == epoch) {
                inserted.forEach(row -> rows.put(row.id(), row));
                world.recorder().add(new TransactionCommitted(world.recorder().now(), transaction));
            }
        };
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    void backUp() {
        backup = Map.copyOf(rows);
    }

    void restore() {
        rows = new TreeMap<>(backup);
        epoch++;
    }

    /** Returns a node's view of the table, whose statements may stall or fail, before or after they take effect. */
    OutboxTable connect(ActorSystem node) {
        return new OutboxTable() {
            @Override
            public Optional<String> epoch() throws SQLException {
                return execute(node, () -> isEmpty() ? Optional.empty() : Optional.of(String.valueOf(epoch)));
            }

            @Override
            public Page nextPage() throws SQLException {
                return execute(node, () -> new Page(oldestRows(), true));
            }

            @Override
            public List<OutboxRow> readBatch(List<Quota> quotas) throws SQLException {
                return execute(
                        node,
                        () -> quotas.stream()
                                .flatMap(SimulatedOutbox.this::rowsOf)
                                .limit(BATCH_ROWS)
                                .toList());
            }

            @Override
            public boolean contains(String expected, List<UUID> ids) throws SQLException {
                return execute(node, () -> isCurrent(expected) && rows.keySet().containsAll(ids));
            }

            @Override
            public void delete(String expected, List<UUID> ids) throws SQLException {
                execute(node, () -> isCurrent(expected) && rows.keySet().removeAll(ids));
            }

            @Override
            public void postpone(Map<UUID, String> errors) {
                // All rows are readable. If one keeps failing, the oracle reports it as lost.
            }
        };
    }

    private List<OldestRow> oldestRows() {
        var oldest = new TreeMap<String, OldestRow>();
        rows.values().forEach(row -> oldest.putIfAbsent(row.message().receiver(), OldestRow.of(row)));
        return List.copyOf(oldest.values());
    }

    private Stream<OutboxRow> rowsOf(Quota quota) {
        return rows.values().stream()
                .filter(row -> row.message().receiver().equals(quota.oldest().receiver()))
                .limit(quota.rows());
    }

    private boolean isCurrent(String expectedEpoch) {
        return expectedEpoch.equals(String.valueOf(epoch));
    }

    private <T> T execute(ActorSystem node, Supplier<T> statement) throws SQLException {
        disturb(node);
        var result = statement.get();
        disturb(node);
        return result;
    }

    private void disturb(ActorSystem node) throws SQLException {
        int choice = random.nextInt(50);
        if (choice == 0) {
            throw new SQLException("injected connection failure");
        } else if (choice <= PAUSES_MILLIS.size()) {
            world.block(node, PAUSES_MILLIS.get(choice - 1));
        }
    }
}
