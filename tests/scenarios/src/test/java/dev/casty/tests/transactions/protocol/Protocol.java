package dev.casty.tests.transactions.protocol;

import static dev.casty.tests.transactions.protocol.State.ACTORS;
import static dev.casty.tests.transactions.protocol.Variable.DEPOSIT;
import static dev.casty.tests.transactions.protocol.Variable.ENTRY_TOKEN;
import static dev.casty.tests.transactions.protocol.Variable.HAS_PENDING_DEPOSIT;
import static dev.casty.tests.transactions.protocol.Variable.HAS_STALE_READS;
import static dev.casty.tests.transactions.protocol.Variable.HOLDER;
import static dev.casty.tests.transactions.protocol.Variable.IS_COMMITTED;
import static dev.casty.tests.transactions.protocol.Variable.IS_FROM_BEFORE_RESTORE;
import static dev.casty.tests.transactions.protocol.Variable.IS_IN_FLIGHT;
import static dev.casty.tests.transactions.protocol.Variable.IS_PREPARED;
import static dev.casty.tests.transactions.protocol.Variable.IS_RESTORED;
import static dev.casty.tests.transactions.protocol.Variable.MEMORY;
import static dev.casty.tests.transactions.protocol.Variable.OUTCOME;
import static dev.casty.tests.transactions.protocol.Variable.OWN_TOKEN;
import static dev.casty.tests.transactions.protocol.Variable.PHASE;
import static dev.casty.tests.transactions.protocol.Variable.PROGRESS;
import static dev.casty.tests.transactions.protocol.Variable.READ;
import static dev.casty.tests.transactions.protocol.Variable.READ_BEFORE_RESTORE;
import static dev.casty.tests.transactions.protocol.Variable.STORED;
import static dev.casty.tests.transactions.protocol.Variable.TOKEN;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The steps and invariants of two transactions and a plain deposit over three accounts, each with its own owner. The first
 * transaction reads account 0 and moves money from 1 to 2. The second moves money from 2 to 0.
 *
 * <p>An entry holds the whole balance, and the database checks only its token. A stale write therefore shows as a wrong total.
 * Any message may be delayed forever, except that without a fault every step eventually happens.
 *
 * @param omitted the rule that is left out, to show that it is needed
 * @param maxFaults the number of crashes, timeouts, handovers, failed writes and restores in one run
 */
record Protocol(Rule omitted, int maxFaults) implements Model {
    enum Rule {
        NONE,
        /** All transactions take their holds in the order of the keys. */
        KEY_ORDER,
        /** A hold is granted only when the actor's earlier entries are durable. */
        DURABLE_BEFORE_HOLD,
        /** A held actor handles no other message. */
        EXCLUSIVE_HOLD,
        /** Every participant confirms its hold after the last one was granted, even if it was only read. */
        CONFIRM_READERS,
        /** All participants must have read their states in the same generation of the database. */
        SAME_GENERATION,
        /** A prepared participant that learns no outcome raises its token before it reads its state again. */
        FENCE_BEFORE_RECOVERY,
        /** A commit without a response is reported as unknown, and never as aborted. */
        UNKNOWN_IS_NOT_ABORTED,
        /** The entries are committed together. */
        ONE_COMMIT
    }

    private static final int TRANSACTIONS = 2;
    private static final int INITIAL_BALANCE = 5;
    private static final int[][] PARTICIPANTS = {{0, 1, 2}, {0, 2}};
    private static final int[][] CHANGES = {{0, -1, 1}, {2, 0, -2}};
    private static final int DEPOSIT_ACTOR = 1;
    private static final int DEPOSIT_AMOUNT = 7;

    // Phases
    private static final int ACQUIRING = 0;
    private static final int PREPARING = 1;
    private static final int COMMITTING = 2;
    private static final int ENDED = 3;
    private static final int CRASHED = 4;

    // Outcomes
    private static final int COMMITTED = 1;
    private static final int ABORTED = 2;
    private static final int UNKNOWN = 3;

    @Override
    public State initial() {
        var state = new State(Variable.values().length, TRANSACTIONS * ACTORS);
        for (int actor = 0; actor < ACTORS; actor++) {
            state.set(STORED, actor, INITIAL_BALANCE).set(MEMORY, actor, INITIAL_BALANCE);
        }
        return state;
    }

    @Override
    public void addSteps(State state, Steps steps) {
        for (int transaction = 0; transaction < TRANSACTIONS; transaction++) {
            coordinatorSteps(state, transaction, steps);
            databaseSteps(state, transaction, steps);
        }
        for (int actor = 0; actor < ACTORS; actor++) {
            ownerSteps(state, actor, steps);
        }
        depositSteps(state, steps);
        if (!state.is(IS_RESTORED, 0)) {
            restore(steps.fault("the database is restored"));
        }
    }

    // ---- the coordinator

    private void coordinatorSteps(State state, int transaction, Steps steps) {
        var name = "T" + transaction;
        int phase = state.get(PHASE, transaction);
        if (phase == ACQUIRING) {
            acquire(state, transaction, steps);
        } else if (phase == PREPARING) {
            prepare(state, transaction, steps.add(name + " prepares"));
        } else if (phase == COMMITTING && !state.is(IS_IN_FLIGHT, transaction)) {
            end(
                    steps.add(name + " gets its receipt"),
                    transaction,
                    state.is(IS_COMMITTED, transaction) ? COMMITTED : ABORTED);
        }
        if (phase < ENDED) {
            boolean isUnknown = phase == COMMITTING && omitted != Rule.UNKNOWN_IS_NOT_ABORTED;
            end(steps.fault(name + " times out"), transaction, isUnknown ? UNKNOWN : ABORTED);
            steps.fault(name + " crashes").set(PHASE, transaction, CRASHED);
        }
    }

    private int nextParticipant(State state, int transaction) {
        var all = PARTICIPANTS[transaction];
        int progress = state.get(PROGRESS, transaction);
        return all[omitted == Rule.KEY_ORDER && transaction == 1 ? all.length - 1 - progress : progress];
    }

    private void acquire(State state, int transaction, Steps steps) {
        int actor = nextParticipant(state, transaction);
        if (!state.is(HOLDER, actor)
                && (!state.is(HAS_PENDING_DEPOSIT, actor) || omitted == Rule.DURABLE_BEFORE_HOLD)) {
            var next = steps.add("T" + transaction + " holds " + actor)
                    .set(HOLDER, actor, transaction + 1)
                    .set(READ, State.of(transaction, actor), state.get(MEMORY, actor))
                    .set(
                            READ_BEFORE_RESTORE,
                            State.of(transaction, actor),
                            state.is(IS_RESTORED, 0) ? state.get(IS_FROM_BEFORE_RESTORE, actor) : 1);
            advance(next, transaction);
            if (next.get(PHASE, transaction) == PREPARING) {
                boolean isStale = IntStream.of(PARTICIPANTS[transaction])
                        .anyMatch(each -> next.get(READ, State.of(transaction, each)) != next.get(STORED, each));
                next.set(HAS_STALE_READS, transaction, isStale ? 1 : 0);
            }
        }
    }

    private void prepare(State state, int transaction, State next) {
        int actor = nextParticipant(state, transaction);
        boolean writes = CHANGES[transaction][actor] != 0;
        boolean isHeld = state.get(HOLDER, actor) == transaction + 1;
        boolean hasOneGeneration = IntStream.of(PARTICIPANTS[transaction])
                        .map(each -> state.get(READ_BEFORE_RESTORE, State.of(transaction, each)))
                        .distinct()
                        .count()
                == 1;
        if (!isHeld && (writes || omitted != Rule.CONFIRM_READERS)
                || !hasOneGeneration && omitted != Rule.SAME_GENERATION) {
            end(next, transaction, ABORTED);
            return;
        }
        if (writes) {
            next.set(IS_PREPARED, actor, 1).set(ENTRY_TOKEN, State.of(transaction, actor), state.get(OWN_TOKEN, actor));
        }
        advance(next, transaction);
        if (next.get(PHASE, transaction) == COMMITTING) {
            next.set(IS_IN_FLIGHT, transaction, 1);
        }
    }

    private static void advance(State next, int transaction) {
        if (next.add(PROGRESS, transaction, 1).get(PROGRESS, transaction) == PARTICIPANTS[transaction].length) {
            next.set(PROGRESS, transaction, 0).add(PHASE, transaction, 1);
        }
    }

    private static void end(State next, int transaction, int outcome) {
        next.set(PHASE, transaction, ENDED).set(PROGRESS, transaction, 0).set(OUTCOME, transaction, outcome);
    }

    // ---- the database

    private void databaseSteps(State state, int transaction, Steps steps) {
        if (!state.is(IS_IN_FLIGHT, transaction)) {
            return;
        }
        steps.fault("the commit of T" + transaction + " fails").set(IS_IN_FLIGHT, transaction, 0);
        var next = steps.add("the commit of T" + transaction + " arrives").set(IS_IN_FLIGHT, transaction, 0);
        var accepted = writersOf(transaction)
                .filter(each -> state.get(ENTRY_TOKEN, State.of(transaction, each)) == state.get(TOKEN, each))
                .toArray();
        boolean isComplete = accepted.length == writersOf(transaction).count();
        if (isComplete || omitted == Rule.ONE_COMMIT) {
            next.set(IS_COMMITTED, transaction, isComplete ? 1 : 0);
            for (int actor : accepted) {
                next.set(STORED, actor, state.get(READ, State.of(transaction, actor)) + CHANGES[transaction][actor]);
            }
        }
    }

    private static IntStream writersOf(int transaction) {
        return IntStream.of(PARTICIPANTS[transaction]).filter(each -> CHANGES[transaction][each] != 0);
    }

    /** Loses every commit. The new generation supersedes all tokens, but each owner learns of that in its own time. */
    private static void restore(State next) {
        next.set(IS_RESTORED, 0, 1).set(DEPOSIT, 0, Math.min(1, next.get(DEPOSIT, 0)));
        for (int actor = 0; actor < ACTORS; actor++) {
            next.set(STORED, actor, INITIAL_BALANCE).add(TOKEN, actor, 1).set(IS_FROM_BEFORE_RESTORE, actor, 1);
        }
    }

    // ---- the owners

    private void ownerSteps(State state, int actor, Steps steps) {
        takeOver(steps.fault("the owner of " + actor + " crashes or hands over"), actor);
        if (state.is(IS_FROM_BEFORE_RESTORE, actor)) {
            takeOver(steps.add("the owner of " + actor + " notices the restore"), actor);
        }
        if (!state.is(HOLDER, actor)) {
            return;
        }
        int transaction = state.get(HOLDER, actor) - 1;
        int outcome = state.get(OUTCOME, transaction);
        if (outcome == COMMITTED) {
            release(steps.add(actor + " commits"), actor).add(MEMORY, actor, CHANGES[transaction][actor]);
        } else if (outcome == ABORTED) {
            release(steps.add(actor + " aborts"), actor);
        }
        boolean learnsNothing = outcome == UNKNOWN || state.get(PHASE, transaction) == CRASHED;
        var next = learnsNothing ? steps.add(actor + " recovers") : steps.fault(actor + " times out");
        if (!state.is(IS_PREPARED, actor)) {
            release(next, actor);
        } else if (omitted == Rule.FENCE_BEFORE_RECOVERY) {
            release(next, actor).set(MEMORY, actor, state.get(STORED, actor));
        } else {
            takeOver(next, actor);
        }
    }

    private static State release(State next, int actor) {
        return next.set(HOLDER, actor, 0).set(IS_PREPARED, actor, 0);
    }

    /** Fences off all entries in flight, and then reads the state. */
    private static void takeOver(State next, int actor) {
        release(next, actor)
                .add(TOKEN, actor, 1)
                .set(OWN_TOKEN, actor, next.get(TOKEN, actor))
                .set(MEMORY, actor, next.get(STORED, actor))
                .set(HAS_PENDING_DEPOSIT, actor, 0)
                .set(IS_FROM_BEFORE_RESTORE, actor, 0);
    }

    private void depositSteps(State state, Steps steps) {
        int actor = DEPOSIT_ACTOR;
        if (!state.is(DEPOSIT, 0) && (!state.is(HOLDER, actor) || omitted == Rule.EXCLUSIVE_HOLD)) {
            steps.add("the deposit is handled")
                    .set(DEPOSIT, 0, 1)
                    .set(HAS_PENDING_DEPOSIT, actor, 1)
                    .add(MEMORY, actor, DEPOSIT_AMOUNT);
        }
        if (state.is(HAS_PENDING_DEPOSIT, actor)) {
            steps.fault("the deposit's entry fails")
                    .set(HAS_PENDING_DEPOSIT, actor, 0)
                    .add(MEMORY, actor, -DEPOSIT_AMOUNT);
            if (state.get(OWN_TOKEN, actor) == state.get(TOKEN, actor)) {
                steps.add("the deposit is stored")
                        .set(DEPOSIT, 0, 2)
                        .set(HAS_PENDING_DEPOSIT, actor, 0)
                        .set(STORED, actor, state.get(MEMORY, actor));
            }
        }
    }

    // ---- invariants

    @Override
    public Optional<String> violation(State state, List<Step> steps) {
        int total =
                IntStream.range(0, ACTORS).map(each -> state.get(STORED, each)).sum();
        if (total != ACTORS * INITIAL_BALANCE + (state.get(DEPOSIT, 0) == 2 ? DEPOSIT_AMOUNT : 0)) {
            return Optional.of("money was lost or created");
        } else if (IntStream.range(0, ACTORS).anyMatch(each -> answersWrongly(state, each))) {
            return Optional.of("an actor would answer from a state that is not the stored one");
        } else if (IntStream.range(0, TRANSACTIONS)
                .anyMatch(each -> state.get(OUTCOME, each) == ABORTED && state.is(IS_COMMITTED, each))) {
            return Optional.of("an aborted transaction was committed");
        } else if (IntStream.range(0, TRANSACTIONS)
                .anyMatch(each -> state.is(IS_COMMITTED, each) && state.is(HAS_STALE_READS, each))) {
            return Optional.of("a committed transaction has no serialization point");
        }
        boolean isUnfinished = IntStream.range(0, ACTORS).anyMatch(each -> state.is(HOLDER, each))
                || IntStream.range(0, TRANSACTIONS).anyMatch(each -> state.get(PHASE, each) < ENDED);
        return isUnfinished && steps.stream().allMatch(Step::isFault) ? Optional.of("deadlock") : Optional.empty();
    }

    private static boolean answersWrongly(State state, int actor) {
        return !state.is(HOLDER, actor)
                && !state.is(HAS_PENDING_DEPOSIT, actor)
                && !state.is(IS_FROM_BEFORE_RESTORE, actor)
                && state.get(MEMORY, actor) != state.get(STORED, actor);
    }
}
