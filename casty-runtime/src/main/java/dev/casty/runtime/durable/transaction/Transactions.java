package dev.casty.runtime.durable.transaction;

import dev.casty.ActorRef;
import dev.casty.codec.Surroundings;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.actor.send.SenderSystem;
import dev.casty.runtime.durable.transaction.Coordinator.Ending;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.tenure.Tenure;
import dev.casty.spi.GeneratedRef;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import dev.casty.telemetry.MessageInfo;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates a system's transactions, and owns their holds and meters. Thread-safe. */
public final class Transactions {
    private static final Measure ATTEMPTS = Measure.count(
            "casty.transactions", "transactions", "Attempts of transactions: committed, refused, aborted or in_doubt.");
    private static final Measure WAIT = Measure.count(
            "casty.transactions.wait", "seconds", "The time that transactions have waited for their holds.");
    private static final Measure WAITING =
            Measure.level("casty.transactions.waiting", "transactions", "Transactions that are waiting for a hold.");
    private static final Measure HELD =
            Measure.level("casty.transactions.held", "actors", "Actors that a transaction holds.");

    private static final double NANOS_PER_SECOND = 1e9;

    final StartQueue starts;

    /** Null unless instances take turns at the journal. */
    final @Nullable Tenure tenure;

    private final Holds holds;
    private final @Nullable OpenJournal ownJournal;
    private final @Nullable SystemHost host;
    private final ActorInfo pseudoActor;

    private final LongAdder committed = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder aborted = new LongAdder();
    private final LongAdder inDoubt = new LongAdder();
    private final LongAdder waiting = new LongAdder();
    private final LongAdder waitedNanos = new LongAdder();

    /** Listeners see a transaction as an ask to this receiver, so that its asks are in one trace. */
    private record PseudoActor(String node) implements ActorInfo {
        @Override
        public String path() {
            return "/transaction";
        }

        @Override
        public Class<?> actorClass() {
            return Transaction.class;
        }
    }

    /** {@code surroundings} returns the encoding of the refs in the state with a path. */
    public Transactions(
            String node,
            SenderSystem system,
            Platform platform,
            @Nullable OpenJournal ownJournal,
            @Nullable SystemHost host,
            Function<String, Surroundings> surroundings) {
        this.ownJournal = ownJournal;
        tenure = ReadModels.of(ownJournal).tenure();
        this.host = host;
        holds = new Holds(node, system, new Waits(platform), host, surroundings);
        starts = new StartQueue(holds.waits);
        pseudoActor = new PseudoActor(node);
    }

    public Holds holds() {
        return holds;
    }

    /** Implements {@link dev.casty.ActorSystem#transaction(Collection)}. */
    public TransactionBuilder builder(Collection<? extends ActorRef> participants) {
        var byKey = new TreeMap<String, GeneratedRef>();
        for (var each : Objects.requireNonNull(participants, "participants")) {
            byKey.put(Objects.requireNonNull(each, "participant").path(), checked(each));
        }
        if (byKey.isEmpty() || byKey.size() > TransactionBuilder.MAX_PARTICIPANTS) {
            throw new IllegalArgumentException("a transaction must have 1 to " + TransactionBuilder.MAX_PARTICIPANTS
                    + " participants, but has " + byKey.size() + ". For more, use a saga or deliverTo");
        }
        var journal = journalIfAny();
        if (!(journal instanceof CommitJournal)) {
            throw new UnsupportedOperationException(
                    journal == null
                            ? "transactions need one journal for all participants, and replicas have none: use"
                                    + " PostgreSQL, or a saga"
                            : "a " + journal.kind()
                                    + " journal, or a wrapper around a journal, can't commit several actors together,"
                                    + " which a transaction needs: use one of Casty's own journals directly");
        }
        return new TransactionRunner(this, List.copyOf(byKey.values()), "", holds.system.askTimeout());
    }

    private GeneratedRef checked(ActorRef participant) {
        var ref = GeneratedRef.of(participant);
        if (!(ref.target() instanceof ActorEndpoint endpoint
                && endpoint.isKeyed()
                && ref.actorType().durable()
                && endpoint.node().equals(holds.node))) {
            throw new IllegalArgumentException(
                    "a participant must be a durable actor whose ref was obtained by its key from this system, but "
                            + participant + " was not");
        }
        return ref;
    }

    private @Nullable OpenJournal journalIfAny() {
        return host == null ? ownJournal : host.sharedJournal();
    }

    OpenJournal journal() {
        return Objects.requireNonNull(journalIfAny(), "journal");
    }

    boolean hasRequestTable() {
        return ReadModels.of(journal()).requestStore() != null;
    }

    // ---- telemetry

    <T extends @Nullable Object> T observe(Supplier<T> transaction) {
        var listeners = holds.system.listeners().messages();
        var observed = listeners == null ? null : listeners.sent(MessageInfo.Kind.ASK, pseudoActor, new Run());
        if (observed == null) {
            return transaction.get();
        }
        var running = observed.begun();
        Throwable failure = null;
        try {
            return transaction.get();
        } catch (RuntimeException | Error e) {
            failure = e;
            throw e;
        } finally {
            observed.ended(running, failure);
            observed.answered(null, failure);
        }
    }

    void publishShed(GeneratedRef participant) {
        holds.system
                .eventBus()
                .publishShed(participant.path(), participant.actorType().actorClass(), new Run());
    }

    void count(Ending ending) {
        var counter = switch (ending) {
            case COMMITTED -> committed;
            case REFUSED -> refused;
            case ABORTED, INTERRUPTED -> aborted;
            case IN_DOUBT -> inDoubt;
        };
        counter.increment();
    }

    void beginWait() {
        waiting.increment();
    }

    void endWait(long nanos) {
        waiting.decrement();
        waitedNanos.add(nanos);
    }

    public List<Figure> figures() {
        return List.of(
                ATTEMPTS.of("outcome", "committed", committed.sum()),
                ATTEMPTS.of("outcome", "refused", refused.sum()),
                ATTEMPTS.of("outcome", "aborted", aborted.sum()),
                ATTEMPTS.of("outcome", "in_doubt", inDoubt.sum()),
                WAIT.of(waitedNanos.sum() / NANOS_PER_SECOND),
                WAITING.of(waiting.sum()),
                HELD.of(holds.count()));
    }
}
