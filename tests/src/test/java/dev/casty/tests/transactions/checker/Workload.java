package dev.casty.tests.transactions.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.transactions.checker.Ledger.Before;
import dev.casty.tests.transactions.checker.Operation.Status;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import dev.casty.transaction.TransactionBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts random operations on any system, and records their history. Its threads must take turns, as in a simulation. */
final class Workload {
    private static final int LEDGERS = 4;
    private static final int NAMES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Random random;
    private final List<Operation> history = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /** The repetitions with another result, by the start of their operation. Only a restore excuses them. */
    private final NavigableMap<Long, String> deviations = new TreeMap<>();

    /** The idempotent transactions so far, which can be sent again. */
    private final List<Consumer<ActorSystem>> repeatable = new ArrayList<>();

    /** The operations that the next one must follow, as their delivery or their undo. */
    private final List<Operation> withSuccessor = new ArrayList<>();

    private final Set<Operation> trials = new HashSet<>();
    private final Set<Integer> erased = new HashSet<>();

    private long clock;
    private long lostUntil;

    Workload(long seed) {
        random = new Random(seed);
    }

    /** Notes that commits may have been lost until now. Later repetitions of earlier transactions would be new ones. */
    void lostCommits() {
        lostUntil = ++clock;
        repeatable.clear();
    }

    long count(Status status) {
        return history.stream().filter(each -> each.status == status).count();
    }

    /** Starts one operation, and doesn't wait for it. */
    void start(ActorSystem system) {
        system.actor(ClientRef.spec()).send(new Client.Run(choose()));
    }

    private Consumer<ActorSystem> choose() {
        var keys = new ArrayList<>(IntStream.range(0, LEDGERS).boxed().toList());
        Collections.shuffle(keys, random);
        int key = keys.getFirst();
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3, 4 -> transfer(keys);
            case 5, 6 -> repeatable.isEmpty() ? audit() : repeatable.get(random.nextInt(repeatable.size()));
            case 7, 8 -> audit();
            case 9 -> ask(key, Set.of(), (ledger, number) -> ledger.ask(new Ledger.Read()));
            case 10 -> ask(key, Set.of(key), (ledger, number) -> ledger.ask(new Ledger.Book(number, 0)));
            case 11 -> pass(keys);
            case 12 -> saga(keys);
            case 13 -> erase(key);
            default -> rename(key, random.nextInt(NAMES));
        };
    }

    private Operation newOperation(Set<Integer> writes) {
        history.add(new Operation(history.size(), writes, ++clock));
        return history.getLast();
    }

    // ---- operations

    /** Reads one ledger, and moves money between two others. The fourth is sometimes declared and not used. */
    private Consumer<ActorSystem> transfer(List<Integer> keys) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));
        int amount = 1 + random.nextInt(8);
        var declared = keys.subList(0, 2 + random.nextInt(3));
        boolean isOnce = random.nextBoolean();
        var runs = new int[1];
        Consumer<ActorSystem> run = system -> {
            var plain = over(system, declared.stream().map(each -> LedgerRef.of(system, each)));
            record(
                    operation,
                    runs[0]++ > 0,
                    () -> (isOnce ? plain.once("t" + operation.number) : plain).call(tx -> {
                        var reads = new TreeMap<Integer, List<Integer>>();
                        if (declared.size() > 2) {
                            reads.put(keys.get(2), read(system, tx, keys.get(2)).operations());
                        }
                        for (int i = 0; i < 2; i++) {
                            var book = new Ledger.Book(operation.number, i == 0 ? amount : -amount);
                            reads.put(
                                    keys.get(i),
                                    LedgerRef.of(system, keys.get(i))
                                            .within(tx)
                                            .ask(book)
                                            .operations());
                        }
                        return reads;
                    }),
                    () -> runs[0] > 1);
        };
        if (isOnce) {
            repeatable.add(run);
        }
        return run;
    }

    /** Reads everything. A delivery may be on its way, so the total can be too low but never too high. */
    private Consumer<ActorSystem> audit() {
        var operation = newOperation(Set.of());
        return system -> record(
                operation,
                false,
                () -> {
                    var states = snapshot(system);
                    violations.addAll(states.violations());
                    return states.lists();
                },
                () -> false);
    }

    private interface Ask {
        Before to(LedgerRef ledger, int operation);
    }

    private Consumer<ActorSystem> ask(int key, Set<Integer> writes, Ask ask) {
        var operation = newOperation(writes);
        return system -> record(
                operation,
                false,
                () -> Map.of(
                        key, ask.to(LedgerRef.of(system, key), operation.number).operations()),
                () -> false);
    }

    /** A transaction with a delivery as its effect. */
    private Consumer<ActorSystem> pass(List<Integer> keys) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));
        newOperation(Set.of(keys.get(2)));
        withSuccessor.add(operation);
        return system -> {
            var first = LedgerRef.of(system, keys.get(0));
            var second = LedgerRef.of(system, keys.get(1));
            record(
                    operation,
                    false,
                    () -> system.transaction(first, second)
                            .call(tx -> Map.of(
                                    keys.get(0),
                                            first.within(tx)
                                                    .ask(new Ledger.Pass(operation.number, keys.get(2)))
                                                    .operations(),
                                    keys.get(1),
                                            second.within(tx)
                                                    .ask(new Ledger.Book(operation.number, 0))
                                                    .operations())),
                    () -> false);
        };
    }

    private Consumer<ActorSystem> saga(List<Integer> keys) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));
        var order = new Payment.Order(keys.get(0), keys.get(1), random.nextBoolean());
        if (order.isTrial()) {
            newOperation(operation.writes);
            trials.add(operation);
            withSuccessor.add(operation);
        }
        return system ->
                ignoringFailures(() -> PaymentRef.of(system, operation.number).ask(order));
    }

    private Consumer<ActorSystem> erase(int key) {
        erased.add(key);
        return system -> ignoringFailures(() -> LedgerRef.of(system, key).ask(new Ledger.Erase()));
    }

    private Consumer<ActorSystem> rename(int key, int name) {
        return system -> ignoringFailures(() -> {
            var ledger = LedgerRef.of(system, key);
            over(system, Stream.concat(Stream.of(ledger), names(system))).run(tx -> {
                if (NameRef.of(system, name).within(tx).ask(new Name.Take(key))) {
                    int old = ledger.within(tx).ask(new Ledger.Rename(name));
                    if (old != Ledger.NO_NAME) {
                        NameRef.of(system, old).within(tx).ask(new Name.Release());
                    }
                }
            });
        });
    }

    private static void ignoringFailures(Runnable work) {
        try {
            work.run();
        } catch (AskException e) {
            // The final states show what has happened.
        }
    }

    /**
     * Runs an attempt of an operation.
     *
     * @param hasOtherAttempts whether an abort of this attempt says nothing about the operation
     */
    private void record(
            Operation operation,
            boolean isRepetition,
            Supplier<Map<Integer, List<Integer>>> attempt,
            Supplier<Boolean> hasOtherAttempts) {
        if (isRepetition && operation.completedAt == Operation.NEVER) {
            operation.status = Status.UNKNOWN;
        }
        try {
            complete(operation, Status.DONE, attempt.get());
        } catch (Ledger.Overdrawn refusal) {
            complete(operation, Status.NOT_DONE, Map.of(refusal.key, refusal.operations));
        } catch (TransactionAbortedException e) {
            if (!hasOtherAttempts.get()) {
                operation.status = Status.NOT_DONE;
            }
        } catch (AskException e) {
            // The outcome stays unknown.
        }
    }

    private void complete(Operation operation, Status status, Map<Integer, List<Integer>> reads) {
        if (operation.completedAt == Operation.NEVER) {
            operation.completedAt = ++clock;
            operation.status = status;
            operation.reads.putAll(reads);
        } else if (status != operation.status || !reads.equals(operation.reads)) {
            deviations.put(operation.invokedAt, "a repetition of " + operation + " was " + status + " with " + reads);
        }
    }

    // ---- the whole state

    private record Snapshot(List<Before> ledgers, List<Integer> owners) {
        int total() {
            return ledgers.stream().mapToInt(Before::balance).sum();
        }

        Map<Integer, List<Integer>> lists() {
            var lists = new TreeMap<Integer, List<Integer>>();
            IntStream.range(0, LEDGERS)
                    .forEach(key -> lists.put(key, ledgers.get(key).operations()));
            return lists;
        }

        List<String> violations() {
            boolean haveOneOwner = IntStream.range(0, NAMES)
                    .allMatch(name -> IntStream.range(0, LEDGERS)
                            .allMatch(key -> (ledgers.get(key).name() == name) == (owners.get(name) == key)));
            return haveOneOwner && total() <= LEDGERS * Ledger.INITIAL_BALANCE
                    ? List.of()
                    : List.of("inconsistent: " + this);
        }
    }

    private static Snapshot snapshot(ActorSystem system) {
        var all =
                Stream.concat(IntStream.range(0, LEDGERS).mapToObj(each -> LedgerRef.of(system, each)), names(system));
        return over(system, all)
                .call(tx -> new Snapshot(
                        IntStream.range(0, LEDGERS)
                                .mapToObj(each -> read(system, tx, each))
                                .toList(),
                        names(system)
                                .map(each -> each.within(tx).ask(new Name.Owner()))
                                .toList()));
    }

    private static Before read(ActorSystem system, Transaction tx, int key) {
        return LedgerRef.of(system, key).within(tx).ask(new Ledger.Read());
    }

    private static Stream<NameRef> names(ActorSystem system) {
        return IntStream.range(0, NAMES).mapToObj(each -> NameRef.of(system, each));
    }

    private static TransactionBuilder over(ActorSystem system, Stream<? extends ActorRef> participants) {
        return system.transaction(participants.toList());
    }

    /** Reads the final states with plain asks, and judges the history. No operation may be running. */
    void check(ActorSystem system) {
        var states = new Snapshot(
                IntStream.range(0, LEDGERS)
                        .mapToObj(each -> LedgerRef.of(system, each).ask(new Ledger.Read(), PATIENCE))
                        .toList(),
                names(system).map(each -> each.ask(new Name.Owner(), PATIENCE)).toList());
        assertThat(violations).isEmpty();
        assertThat(deviations.tailMap(lostUntil)).isEmpty();
        assertThat(states.violations()).isEmpty();
        new Oracle(history, states.lists()).check(lostUntil);
        var stored = states.ledgers().stream()
                .flatMap(each -> each.operations().stream())
                .toList();
        for (var each : withSuccessor) {
            assertThat(stored.contains(each.number + 1))
                    .as("the successor of %s", each)
                    .isEqualTo(stored.contains(each.number) && !lacksErasedReply(system, each));
        }
        assertThat(states.total()).as("the money").isEqualTo(LEDGERS * Ledger.INITIAL_BALANCE);
    }

    /** A saga that has to repeat its transaction is stuck at that step if an erasure has removed one of the replies. */
    private boolean lacksErasedReply(ActorSystem system, Operation operation) {
        return trials.contains(operation)
                && !Collections.disjoint(erased, operation.writes)
                && PaymentRef.of(system, operation.number)
                                .ask(new GetStatus(), PATIENCE)
                                .phase()
                        == Phase.RUNNING;
    }
}
