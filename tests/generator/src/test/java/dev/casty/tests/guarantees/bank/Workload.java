package dev.casty.tests.guarantees.bank;

import static dev.casty.tests.guarantees.program.Program.ACCOUNTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.saga.SagaStatus;
import dev.casty.tests.guarantees.bank.Operation.Status;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.transaction.TransactionAbortedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Turns errands into operations, and records their history. Thread-safe. */
public final class Workload {
    private static final List<Integer> NAMES = List.of(0, 1, 2);

    private final LongSupplier clock;
    private final List<Operation> history = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();

    /** The repetitions with another result, by the start of their operation. Only a restore excuses them. */
    private final NavigableMap<Long, String> deviations = new ConcurrentSkipListMap<>();

    /** The idempotent transactions so far, which can be sent again. */
    private final List<Consumer<Bank>> repeatable = new ArrayList<>();

    /** The operations that the next one must follow, as their delivery or their undo. */
    private final List<Operation> withSuccessor = new ArrayList<>();

    private final List<Operation> payments = new ArrayList<>();
    private final Set<Integer> erased = new HashSet<>();

    /** The clock must return a greater value each time. */
    public Workload(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns the blocking work of an errand, which may run on any thread. */
    public Consumer<Bank> prepare(Action.Bank errand) {
        var keys = errand.keys();
        int key = keys.getFirst();
        return switch (errand.errand()) {
            case TRANSFER -> transfer(keys, errand.amount(), false);
            case TRANSFER_ONCE -> transfer(keys, errand.amount(), true);
            case REPEAT -> repeatable.isEmpty() ? audit() : repeatable.get(errand.amount() % repeatable.size());
            case AUDIT -> audit();
            case READ -> ask(key, Set.of(), (bank, number) -> bank.read(key));
            case BOOK -> ask(key, Set.of(key), (bank, number) -> bank.book(key, number, 0));
            case PASS -> pass(keys);
            case PAYMENT -> saga(keys, false);
            case TRIAL -> saga(keys, true);
            case ERASE -> erase(key);
            case RENAME -> rename(key, errand.amount() % NAMES.size());
        };
    }

    private Operation newOperation(Set<Integer> writes) {
        history.add(new Operation(history.size(), writes, clock.getAsLong()));
        return history.getLast();
    }

    // ---- operations

    /** Reads one account, and moves money between two others. The fourth is sometimes declared and not used. */
    private Consumer<Bank> transfer(List<Integer> keys, int amount, boolean isOnce) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));

        var declared = keys.subList(0, 2 + amount % 3);

        var runs = new AtomicInteger();
        Consumer<Bank> run = bank -> {
            var plain = bank.over(declared, List.of());
            record(
                    operation,
                    runs.getAndIncrement() > 0,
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
                    () -> runs.get() > 1);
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

    private Consumer<Bank> saga(List<Integer> keys, boolean isTrial) {
        var operation = newOperation(Set.of(keys.get(0), keys.get(1)));
        payments.add(operation);
        if (isTrial) {
            newOperation(operation.writes);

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
        } catch (AskException _) {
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
        } catch (TransactionAbortedException _) {
            if (!hasOtherAttempts.get()) {
                operation.status = Status.NOT_DONE;
            }
        } catch (AskException _) {
            // The outcome stays unknown.
        }
    }

    private synchronized void complete(Operation operation, Status status, Map<Integer, List<Integer>> reads) {
        if (operation.completedAt == Operation.NEVER) {
            operation.completedAt = clock.getAsLong();
            operation.status = status;
            operation.reads.putAll(reads);
        } else if (status != operation.status || !reads.equals(operation.reads)) {
            deviations.put(operation.invokedAt, "a repetition of " + operation + " was " + status + " with " + reads);
        }
    }

    // ---- the whole state

    private record Snapshot(List<Before> accounts, List<Integer> owners) {
        int total() {
            return accounts.stream().mapToInt(Before::balance).sum();
        }

        Map<Integer, List<Integer>> lists() {
            var lists = new TreeMap<Integer, List<Integer>>();
            ACCOUNTS.forEach(key -> lists.put(key, accounts.get(key).operations()));
            return lists;
        }

        List<String> violations() {
            boolean haveOneOwner = NAMES.stream()
                    .allMatch(name -> ACCOUNTS.stream()
                            .allMatch(key -> (accounts.get(key).name() == name) == key.equals(owners.get(name))));
            return haveOneOwner && total() <= ACCOUNTS.size() * Bank.INITIAL_BALANCE
                    ? List.of()
                    : List.of("inconsistent: " + this);
        }
    }

    private static Snapshot snapshot(Bank bank) {
        return bank.over(ACCOUNTS, NAMES)
                .call(tx -> new Snapshot(
                        ACCOUNTS.stream().map(each -> bank.read(tx, each)).toList(),
                        NAMES.stream().map(each -> bank.owner(tx, each)).toList()));
    }

    /**
     * Returns whether all sagas have ended. As the guide advises, it skips the step of a saga that is stuck because an
     * erasure has removed a reply of its committed transaction.
     *
     * @param lacksReply whether the actor with a name was reported as stuck for that reason
     */
    public boolean finishPayments(Bank bank, Predicate<String> lacksReply) {
        var running = payments.stream()
                .filter(each ->
                        !bank.payment(each.number).map(SagaStatus::hasEnded).orElse(true))
                .toList();
        running.stream()
                .filter(each -> !Collections.disjoint(erased, each.writes)
                        && lacksReply.test(Bank.PAYMENTS + "-" + each.number))
                .forEach(each -> bank.skipStep(each.number));
        return running.isEmpty();
    }

    /**
     * Skips the undo method of each saga that is stuck because its step timed out before it reached its transaction.
     * The final states must then show that the step has had no effect.
     *
     * @param doubtsStep whether the actor with a name was reported as stuck for that reason
     */
    public void skipNeedlessRefunds(Bank bank, Predicate<String> doubtsStep) {
        for (var each : payments) {
            if (doubtsStep.test(Bank.PAYMENTS + "-" + each.number)
                    && bank.payment(each.number)
                            .filter(status -> status.phase() == SagaStatus.Phase.UNDOING)
                            .isPresent()) {
                each.status = Status.NOT_DONE;
                ignoringFailures(() -> bank.skipStep(each.number));
            }
        }
    }

    public long committed() {
        return history.stream().filter(each -> each.status == Status.DONE).count();
    }

    public List<SagaStatus> runningPayments(Bank bank) {
        return payments.stream()
                .flatMap(each -> bank.payment(each.number).stream())
                .filter(each -> !each.hasEnded())
                .toList();
    }

    /** Returns whether no delivery seems to be on its way. */
    public boolean hasAllMoney(Bank bank) {
        return ACCOUNTS.stream()
                        .map(bank::readPatiently)
                        .mapToInt(Before::balance)
                        .sum()
                >= ACCOUNTS.size() * Bank.INITIAL_BALANCE;
    }

    /**
     * Reads the final states with plain asks, and throws an {@link AssertionError} if the history is wrong. No
     * operation may be running.
     *
     * @param lostUntil the time until which commits may have been lost, or 0
     */
    public void check(Bank bank, long lostUntil, boolean hasViews) {
        var states = new Snapshot(
                ACCOUNTS.stream().map(bank::readPatiently).toList(),
                NAMES.stream().map(bank::owner).toList());
        assertThat(violations).isEmpty();
        assertThat(deviations.tailMap(lostUntil)).isEmpty();
        assertThat(states.violations()).isEmpty();
        new Serializability(history, states.lists()).check(lostUntil);
        var stored = states.accounts().stream()
                .flatMap(each -> each.operations().stream())
                .toList();
        for (var each : withSuccessor) {
            assertThat(stored.contains(each.number + 1))
                    .as("the successor of %s", each)
                    .isEqualTo(stored.contains(each.number));
        }
        assertThat(states.total()).as("the money").isEqualTo(ACCOUNTS.size() * Bank.INITIAL_BALANCE);
        for (int key : hasViews ? ACCOUNTS : List.<Integer>of()) {
            var state = states.accounts().get(key);
            if (!state.operations().isEmpty()) {
                bank.balanceInView(key)
                        .ifPresent(row ->
                                assertThat(row).as("the row of account %d", key).isEqualTo(state.balance()));
            }
        }
    }
}
