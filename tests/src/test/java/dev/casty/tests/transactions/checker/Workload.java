package dev.casty.tests.transactions.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.tests.transactions.checker.Operation.Status;
import dev.casty.transaction.TransactionAbortedException;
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

/** Starts random operations on any system, and records their history. Its threads must take turns, as in a simulation. */
final class Workload {
    private static final List<Integer> LEDGERS = List.of(0, 1, 2, 3);
    private static final List<Integer> NAMES = List.of(0, 1, 2);

    private final Random random;
    private final List<Operation> history = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /** The repetitions with another result, by the start of their operation. Only a restore excuses them. */
    private final NavigableMap<Long, String> deviations = new TreeMap<>();

    /** The idempotent transactions so far, which can be sent again. */
    private final List<Consumer<Bank>> repeatable = new ArrayList<>();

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
    void start(ActorSystem system, Bank bank) {
        var operation = choose();
        system.actor(ClientRef.spec()).send(new Client.Run(() -> operation.accept(bank)));
    }

    private Consumer<Bank> choose() {
        var keys = new ArrayList<>(LEDGERS);
        Collections.shuffle(keys, random);
        int key = keys.getFirst();
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3, 4 -> transfer(keys);
            case 5, 6 -> repeatable.isEmpty() ? audit() : repeatable.get(random.nextInt(repeatable.size()));
            case 7, 8 -> audit();
            case 9 -> ask(key, Set.of(), (bank, number) -> bank.read(key));
            case 10 -> ask(key, Set.of(key), (bank, number) -> bank.book(key, number, 0));
            case 11 -> pass(keys);
            case 12 -> saga(keys);
            case 13 -> erase(key);
            default -> rename(key, random.nextInt(NAMES.size()));
        };
    }

    private Operation newOperation(Set<Integer> writes) {
        history.add(new Operation(history.size(), writes, ++clock));
        return history.getLast();
    }

    // ---- operations

    /** Reads one ledger, and moves money between two others. The fourth is sometimes declared and not used. */
    private Consumer<Bank> transfer(List<Integer> keys) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));
        int amount = 1 + random.nextInt(8);
        var declared = keys.subList(0, 2 + random.nextInt(3));
        boolean isOnce = random.nextBoolean();
        var runs = new int[1];
        Consumer<Bank> run = bank -> {
            var plain = bank.over(declared, List.of());
            record(
                    operation,
                    runs[0]++ > 0,
                    () -> (isOnce ? plain.once("t" + operation.number) : plain).call(tx -> {
                        var reads = new TreeMap<Integer, List<Integer>>();
                        if (declared.size() > 2) {
                            reads.put(keys.get(2), bank.read(tx, keys.get(2)).operations());
                        }
                        for (int i = 0; i < 2; i++) {
                            var before = bank.book(tx, keys.get(i), operation.number, i == 0 ? amount : -amount);
                            reads.put(keys.get(i), before.operations());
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
    private Consumer<Bank> audit() {
        var operation = newOperation(Set.of());
        return bank -> record(
                operation,
                false,
                () -> {
                    var states = snapshot(bank);
                    violations.addAll(states.violations());
                    return states.lists();
                },
                () -> false);
    }

    private interface Ask {
        Before to(Bank bank, int operation);
    }

    private Consumer<Bank> ask(int key, Set<Integer> writes, Ask ask) {
        var operation = newOperation(writes);
        return bank -> record(
                operation,
                false,
                () -> Map.of(key, ask.to(bank, operation.number).operations()),
                () -> false);
    }

    /** A transaction with a delivery as its effect. */
    private Consumer<Bank> pass(List<Integer> keys) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));
        newOperation(Set.of(keys.get(2)));
        withSuccessor.add(operation);
        int first = keys.get(0);
        int second = keys.get(1);
        return bank -> record(
                operation,
                false,
                () -> bank.over(List.of(first, second), List.of())
                        .call(tx -> Map.of(
                                first,
                                        bank.pass(tx, first, operation.number, keys.get(2))
                                                .operations(),
                                second,
                                        bank.book(tx, second, operation.number, 0)
                                                .operations())),
                () -> false);
    }

    private Consumer<Bank> saga(List<Integer> keys) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));
        boolean isTrial = random.nextBoolean();
        if (isTrial) {
            newOperation(operation.writes);
            trials.add(operation);
            withSuccessor.add(operation);
        }
        return bank -> ignoringFailures(() -> bank.startPayment(operation.number, keys.get(0), keys.get(1), isTrial));
    }

    private Consumer<Bank> erase(int key) {
        erased.add(key);
        return bank -> ignoringFailures(() -> bank.erase(key));
    }

    private Consumer<Bank> rename(int key, int name) {
        return bank -> ignoringFailures(() -> bank.over(List.of(key), NAMES).run(tx -> bank.rename(tx, key, name)));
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
        } catch (Overdrawn refusal) {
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
            LEDGERS.forEach(key -> lists.put(key, ledgers.get(key).operations()));
            return lists;
        }

        List<String> violations() {
            boolean haveOneOwner = NAMES.stream()
                    .allMatch(name -> LEDGERS.stream()
                            .allMatch(key -> (ledgers.get(key).name() == name) == key.equals(owners.get(name))));
            return haveOneOwner && total() <= LEDGERS.size() * Ledger.INITIAL_BALANCE
                    ? List.of()
                    : List.of("inconsistent: " + this);
        }
    }

    private static Snapshot snapshot(Bank bank) {
        return bank.over(LEDGERS, NAMES)
                .call(tx -> new Snapshot(
                        LEDGERS.stream().map(each -> bank.read(tx, each)).toList(),
                        NAMES.stream().map(each -> bank.owner(tx, each)).toList()));
    }

    /** Reads the final states with plain asks, and judges the history. No operation may be running. */
    void check(Bank bank) {
        var states = new Snapshot(
                LEDGERS.stream().map(bank::readPatiently).toList(),
                NAMES.stream().map(bank::owner).toList());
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
                    .isEqualTo(stored.contains(each.number) && !lacksErasedReply(bank, each));
        }
        assertThat(states.total()).as("the money").isEqualTo(LEDGERS.size() * Ledger.INITIAL_BALANCE);
        for (int key : LEDGERS) {
            var state = states.ledgers().get(key);
            if (bank.hasView() && !state.operations().isEmpty()) {
                assertThat(bank.balanceInView(key))
                        .as("the row of ledger %d", key)
                        .hasValue(state.balance());
            }
        }
    }

    /** A saga that has to repeat its transaction is stuck at that step if an erasure has removed one of the replies. */
    private boolean lacksErasedReply(Bank bank, Operation operation) {
        return trials.contains(operation)
                && !Collections.disjoint(erased, operation.writes)
                && bank.isPaymentRunning(operation.number);
    }
}
