package dev.casty.tests.deployments;

import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairAction;
import dev.casty.postgres.PostgresJournal;
import dev.casty.postgres.PostgresOutbox;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** A running process of one release. */
final class Deployment implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final ActorSystem system;
    final Script script;
    final ClassLoader loader;

    private final Storage storage;
    private final @Nullable PostgresOutbox outbox;
    private final Set<String> inactive = ConcurrentHashMap.newKeySet();
    private boolean isRelaying;

    /** Holds background work until {@link #start}. Must be called with the release as the context class loader. */
    Deployment(Storage storage, Script script, ClassLoader loader) {
        this.storage = storage;
        this.script = script;
        this.loader = loader;
        var journal = storage.journal();
        system = ActorSystem.builder()
                .journal(journal)
                .askTimeout(PATIENCE)
                .provide(Script.class, script)
                .holdBackgroundWork()
                .build();
        outbox = journal instanceof PostgresJournal database ? PostgresOutbox.open(database, system) : null;
    }

    /** @param relays whether this process empties the outbox, or leaves its rows to the next */
    void start(boolean relays) {
        system.startBackgroundWork();
        isRelaying = relays;
        if (outbox != null && relays) {
            outbox.startRelay();
        }
    }

    /** One at a time, because the server has few connections. */
    synchronized void enqueue(Client client, Object message) {
        if (outbox == null || !(storage instanceof Storage.Database database)) {
            throw new IllegalStateException("the outbox needs a database");
        }
        try (var connection = database.schema().connect()) {
            connection.setAutoCommit(false);
            client.enqueue(system, outbox, connection, message);
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Makes an actor's reminders due. */
    void fireReminders(String actor) {
        repair(RepairAction.FIRE, EffectFilter.all().ofActor(actor));
    }

    void repair(RepairAction action, EffectFilter filter) {
        system.inspector().operations().repair(action, filter).join();
    }

    /** Waits until each effect has been attempted, and each readable row of the outbox has been relayed. */
    void settle() {
        eventually(() -> !hasRowsToRelay() && unattempted().isEmpty());
    }

    /** Notes that this release can't activate an actor, whose effects therefore remain pending. */
    void cannotActivate(String actor) {
        inactive.add(actor);
    }

    /** Leaves out the deliveries that wait behind a failing one. */
    private List<EffectReport> unattempted() {
        var filter =
                EffectFilter.all().withStatus(Status.PENDING, Status.FAILING).ofKind(Kind.DELIVERY, Kind.REMINDER);
        var effects = system.inspector()
                .operations()
                .effects(filter, "", Operations.MAX_LIMIT)
                .join()
                .effects();
        var blocked = effects.stream()
                .filter(each -> each.status() == Status.FAILING)
                .map(EffectReport::receiver)
                .collect(Collectors.toSet());
        return effects.stream()
                .filter(each -> !blocked.contains(each.receiver()) && !inactive.contains(each.actor()))
                .toList();
    }

    /** A row waits while an earlier one of its receiver is unreadable. */
    private boolean hasRowsToRelay() {
        return isRelaying
                && storage instanceof Storage.Database database
                && !database.schema()
                        .strings("SELECT 1 FROM casty_outbox GROUP BY receiver HAVING count(error) = 0")
                        .isEmpty();
    }

    /** Returns after a while even if the condition is still false, which the oracle then notices. */
    static void eventually(Callable<Boolean> condition) {
        try {
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(100))
                    .atMost(PATIENCE)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            System.out.println("Stopped waiting: " + e.getMessage());
        }
    }

    /** Returns the stored strings, after a file journal has removed its superseded entries. */
    Set<String> dump() {
        if (storage instanceof Storage.Folder) {
            system.inspector().operations().scrub().join();
        }
        return storage.dump();
    }

    @Override
    public void close() {
        if (outbox != null) {
            outbox.close();
        }
        system.close();
    }
}
