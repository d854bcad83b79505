package dev.casty.tests.transactions.protocol;

import static dev.casty.tests.transactions.protocol.QueueVariable.AWAITED;
import static dev.casty.tests.transactions.protocol.QueueVariable.ENTRY;
import static dev.casty.tests.transactions.protocol.QueueVariable.ENTRY_NUMBER;
import static dev.casty.tests.transactions.protocol.QueueVariable.HAS_FAILED_RECEIPT;
import static dev.casty.tests.transactions.protocol.QueueVariable.HAS_LOST_MESSAGE;
import static dev.casty.tests.transactions.protocol.QueueVariable.HAS_NEEDLESS_REFUSAL;
import static dev.casty.tests.transactions.protocol.QueueVariable.HAS_RUN_TWICE;
import static dev.casty.tests.transactions.protocol.QueueVariable.HAS_STALE_READ;
import static dev.casty.tests.transactions.protocol.QueueVariable.HOLDER;
import static dev.casty.tests.transactions.protocol.QueueVariable.IS_ANNOUNCED;
import static dev.casty.tests.transactions.protocol.QueueVariable.IS_REPETITION;
import static dev.casty.tests.transactions.protocol.QueueVariable.LAST_NUMBER;
import static dev.casty.tests.transactions.protocol.QueueVariable.LOOKUP;
import static dev.casty.tests.transactions.protocol.QueueVariable.MEMORY;
import static dev.casty.tests.transactions.protocol.QueueVariable.PERMANENT_FAILURES;
import static dev.casty.tests.transactions.protocol.QueueVariable.PHASE;
import static dev.casty.tests.transactions.protocol.QueueVariable.POSITION;
import static dev.casty.tests.transactions.protocol.QueueVariable.PROGRESS;
import static dev.casty.tests.transactions.protocol.QueueVariable.READ;
import static dev.casty.tests.transactions.protocol.QueueVariable.RECENT;
import static dev.casty.tests.transactions.protocol.QueueVariable.STORED;
import static dev.casty.tests.transactions.protocol.QueueVariable.STORED_NUMBER;
import static dev.casty.tests.transactions.protocol.State.ACTORS;

import dev.casty.tests.transactions.protocol.Workload.Operation;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The protocol of a single process, in which a hold may end as soon as its commit is queued.
 *
 * <p>Strict serializability is checked at one point within each transaction: what it has read must be what is stored when its commit is
 * written, or, if it has no commit, when it returns. The journal decides a commit without a response before it continues. It has no primary
 * key on ids, so a lookup that misses a duplicate is a violation.
 *
 * @param omitted the rule that is left out, to show that it is needed
 * @param maxFaults the number of kills, timeouts, failed lookups, and refused or unanswered commits in one run
 */
record QueueProtocol(Workload workload, List<Operation> operations, QueueRule omitted, int maxFaults) implements Model {
    // Phases. The last three are outcomes.
    private static final int LOOKING_UP = 0;
    private static final int ACQUIRING = 1;
    private static final int QUERYING = 2;
    private static final int PREPARING = 3;
    private static final int PREPARED = 4;
    private static final int QUEUED = 5;
    private static final int ANSWERED = 6;
    private static final int ABORTED = 7;
    private static final int UNKNOWN = 8;

    // Lookups
    private static final int MISSING = 1;
    private static final int FOUND = 2;
    private static final int MUST_REPEAT = 3;

    private static final int FOREIGN_CHANGE = 1 << 6;

    QueueProtocol(Workload workload, QueueRule omitted, int maxFaults) {
        this(workload, workload.operations(), omitted, maxFaults);
    }

    private boolean has(QueueRule rule) {
        return omitted != rule;
    }

    @Override
    public State initial() {
        var state = new State(QueueVariable.values().length, operations.size() * ACTORS);
        operations.forEach(each -> state.set(PHASE, each.number(), each.hasId() ? LOOKING_UP : ACQUIRING));
        return state;
    }

    @Override
    public void addSteps(State state, Steps steps) {
        for (var each : operations) {
            int phase = state.get(PHASE, each.number());
            if (phase == QUEUED) {
                journalSteps(state, each, steps);
            } else if (phase < QUEUED && each.isPlain()) {
                handlePlain(state, each, steps);
            } else if (phase < QUEUED) {
                coordinatorSteps(state, each, steps);
            }
        }
        for (int actor = 0; actor < ACTORS; actor++) {
            actorSteps(state, actor, steps);
        }
        kill(steps.fault("the process is killed"));
    }

    // ---- the coordinator

    private void coordinatorSteps(State state, Operation tx, Steps steps) {
        int actor = tx.participants().get(state.get(PROGRESS, tx.number()));
        int phase = state.get(PHASE, tx.number());
        switch (phase) {
            case LOOKING_UP -> lookUp(state, tx, actor, steps);
            case ACQUIRING -> acquire(state, tx, actor, steps);
            case QUERYING -> query(state, tx, steps);
            case PREPARING -> prepare(state, tx, actor, steps);
            default -> submit(steps.add(tx + " ends its block"), tx);
        }
        if (phase < PREPARED) {
            end(steps.fault(tx + " times out"), tx, ABORTED);
        }
    }

    private void lookUp(State state, Operation tx, int actor, Steps steps) {
        advance(steps.add(tx + " looks up its id at " + actor), tx).set(LOOKUP, tx.at(actor), find(state, actor));
        var failed = steps.fault("a lookup of " + tx + " fails");
        if (has(QueueRule.FAILED_LOOKUP_ABORTS)) {
            end(failed, tx, ABORTED);
        } else {
            advance(failed, tx).set(LOOKUP, tx.at(actor), MISSING);
        }
    }

    private int find(State state, int actor) {
        return containsId(state.get(STORED, actor)) ? FOUND : MISSING;
    }

    private boolean containsId(int changes) {
        return operations.stream().anyMatch(each -> each.hasId() && (changes & each.bit()) != 0);
    }

    private void acquire(State state, Operation tx, int actor, Steps steps) {
        boolean awaitsPlain = (state.get(AWAITED, actor) & operations.getLast().bit()) != 0;
        boolean isRecent = tx.hasId() && state.is(RECENT, actor) && has(QueueRule.LOOKUP_CHECKS_RECENT);
        if (!isAvailable(state, actor)
                || (awaitsPlain && has(QueueRule.PLAIN_ENTRIES_BEFORE_HOLD))
                || (isRecent && hasQueuedCommits(state, actor) && has(QueueRule.RECENT_IDS_WAIT))) {
            return;
        }
        var next = advance(steps.add(tx + " holds " + actor), tx)
                .set(HOLDER, actor, tx.number() + 1)
                .set(READ, tx.at(actor), state.get(MEMORY, actor))
                .set(LOOKUP, tx.at(actor), 0);
        int ahead = state.get(LOOKUP, tx.at(actor));
        int lookup = isRecent || ahead == MUST_REPEAT ? find(state, actor) : ahead;
        if (lookup == FOUND) {
            next.set(IS_REPETITION, tx.number(), true);
        } else if (lookup == MISSING) {
            next.set(HAS_RUN_TWICE, 0, containsId(state.get(MEMORY, actor)));
        }
    }

    private void query(State state, Operation tx, Steps steps) {
        if (!has(QueueRule.QUERIES_WAIT)
                || tx.participants().stream().noneMatch(each -> hasQueuedCommits(state, each))) {
            steps.add(tx + " queries")
                    .set(READ, tx.at(tx.queried()), state.get(STORED, tx.queried()))
                    .set(PHASE, tx.number(), PREPARING);
        }
    }

    private void prepare(State state, Operation tx, int actor, Steps steps) {
        var name = tx + " prepares " + actor;
        boolean waits = has(tx.isRefused() ? QueueRule.REFUSALS_WAIT : QueueRule.READERS_WAIT);
        if (tx.writes(actor) && !tx.isRefused() && !state.is(IS_REPETITION, tx.number())) {
            stage(advance(steps.add(name), tx), tx, actor);
        } else if (waits && state.is(HAS_FAILED_RECEIPT, actor)) {
            end(steps.add(name + ", which has a failed receipt"), tx, ABORTED);
        } else if (!waits || !hasQueuedCommits(state, actor)) {
            advance(steps.add(name), tx);
        }
    }

    private void stage(State next, Operation operation, int actor) {
        next.add(MEMORY, actor, operation.bit()).add(RECENT, actor, operation.hasId() ? operation.bit() : 0);
        for (var earlier : operations) {
            if (!has(QueueRule.NO_COALESCING) && next.is(ENTRY, earlier.at(actor))) {
                next.set(ENTRY, earlier.at(actor), next.get(MEMORY, actor));
                return;
            }
        }
        next.add(AWAITED, actor, operation.bit())
                .add(LAST_NUMBER, actor, 1)
                .set(ENTRY, operation.at(actor), next.get(MEMORY, actor))
                .set(ENTRY_NUMBER, operation.at(actor), next.get(LAST_NUMBER, actor));
    }

    private void submit(State next, Operation operation) {
        if (writers(next, operation).isEmpty()) {
            checkReads(next, operation);
            end(next, operation, ANSWERED);
            return;
        }
        int queued = (int) operations.stream()
                .filter(each -> next.is(POSITION, each.number()))
                .count();
        next.set(PHASE, operation.number(), QUEUED)
                .set(POSITION, operation.number(), queued + 1)
                .set(IS_ANNOUNCED, operation.number(), !has(QueueRule.REPLY_WHEN_DURABLE));
    }

    private static State advance(State next, Operation tx) {
        if (next.add(PROGRESS, tx.number(), 1).get(PROGRESS, tx.number())
                < tx.participants().size()) {
            return next;
        }
        int phase = next.get(PHASE, tx.number()) + 1;
        return next.set(PROGRESS, tx.number(), 0)
                .set(PHASE, tx.number(), phase == QUERYING && tx.queried() < 0 ? PREPARING : phase);
    }

    /** Clears the variables that no longer matter, so that equivalent states are equal. */
    private static void end(State next, Operation operation, int outcome) {
        int number = operation.number();
        next.set(PHASE, number, outcome)
                .set(PROGRESS, number, 0)
                .set(POSITION, number, 0)
                .set(IS_REPETITION, number, 0);
        for (int actor = 0; actor < ACTORS; actor++) {
            int index = operation.at(actor);
            next.set(READ, index, 0)
                    .set(ENTRY, index, 0)
                    .set(ENTRY_NUMBER, index, 0)
                    .set(LOOKUP, index, 0);
        }
    }

    // ---- the journal

    private void journalSteps(State state, Operation commit, Steps steps) {
        if (state.get(POSITION, commit.number()) > 1 && has(QueueRule.ONE_QUEUE)) {
            return;
        }
        var writers = writers(state, commit);
        var fitting = writers.stream().filter(each -> fits(state, commit, each)).toList();
        int unanswered = has(QueueRule.UNKNOWN_IS_NOT_ABORTED) ? UNKNOWN : ABORTED;
        if (fitting.equals(writers)) {
            settle(write(steps.add(commit + " is written"), commit), commit, ANSWERED);
            settle(write(steps.fault(commit + " is written without a response"), commit), commit, unanswered);
        }
        // Any journal may refuse an outdated entry, but only one with a second instance has to.
        if (!fitting.equals(writers) || writers.stream().anyMatch(each -> state.is(HAS_FAILED_RECEIPT, each))) {
            var next = steps.add(commit + " is refused as a dependent");
            if (!has(QueueRule.WHOLE_COMMITS)) {
                fitting.forEach(each -> store(next, commit, each));
            }
            refuseDependent(next, commit);
        }
        settle(steps.fault(commit + " is lost without a response"), commit, unanswered);
        refuse(steps.fault(commit + " is refused"), commit);
    }

    private static List<Integer> writers(State state, Operation commit) {
        return commit.participants().stream()
                .filter(each -> state.is(ENTRY, commit.at(each)))
                .toList();
    }

    private boolean fits(State state, Operation commit, int actor) {
        boolean follows = state.get(ENTRY_NUMBER, commit.at(actor)) == state.get(STORED_NUMBER, actor) + 1;
        boolean isOutdated = workload == Workload.HANDOVER && state.is(HAS_FAILED_RECEIPT, actor);
        return (follows || !has(QueueRule.SEQUENCE_NUMBERS)) && !(isOutdated && has(QueueRule.OUTDATED_ENTRIES));
    }

    private static State write(State next, Operation commit) {
        checkReads(next, commit);
        writers(next, commit).forEach(each -> store(next, commit, each));
        return next;
    }

    private static void store(State next, Operation commit, int actor) {
        next.set(STORED, actor, next.get(ENTRY, commit.at(actor)))
                .set(STORED_NUMBER, actor, next.get(ENTRY_NUMBER, commit.at(actor)));
    }

    private void refuse(State next, Operation commit) {
        settle(next.add(PERMANENT_FAILURES, 0, 1), commit, ABORTED);
        for (var each : operations) {
            if (!has(QueueRule.INDEPENDENT_COMMITS) && !each.isPlain() && next.is(POSITION, each.number())) {
                refuseDependent(next, each);
            }
        }
    }

    private void refuseDependent(State next, Operation commit) {
        int read = commit.participants().stream()
                .mapToInt(each -> next.get(READ, commit.at(each)))
                .reduce(0, (left, right) -> left | right);
        if (commit.isPlain()) {
            next.set(HAS_LOST_MESSAGE, 0, true);
        } else if (operations.stream()
                .noneMatch(each -> (read & each.bit()) != 0 && next.get(PHASE, each.number()) >= ABORTED)) {
            next.set(HAS_NEEDLESS_REFUSAL, 0, true);
        }
        settle(
                next.add(PERMANENT_FAILURES, 0, has(QueueRule.DEPENDENT_FAILURES_ARE_TEMPORARY) ? 0 : 1),
                commit,
                ABORTED);
    }

    private void settle(State next, Operation commit, int outcome) {
        for (var each : operations) {
            if (next.get(POSITION, each.number()) > next.get(POSITION, commit.number())) {
                next.add(POSITION, each.number(), -1);
            }
        }
        commit.participants().forEach(each -> completeReceipt(next, commit, each, outcome == ANSWERED));
        if (outcome == ANSWERED) {
            next.set(IS_ANNOUNCED, commit.number(), true);
        }
        end(next, commit, outcome);
    }

    private static void completeReceipt(State next, Operation commit, int actor, boolean isDurable) {
        if ((next.get(AWAITED, actor) & commit.bit()) != 0) {
            next.add(AWAITED, actor, -commit.bit())
                    .set(HAS_FAILED_RECEIPT, actor, !isDurable || next.is(HAS_FAILED_RECEIPT, actor));
        }
    }

    // ---- the actors

    private static boolean isAvailable(State state, int actor) {
        return !state.is(HOLDER, actor) && !state.is(HAS_FAILED_RECEIPT, actor);
    }

    private boolean hasQueuedCommits(State state, int actor) {
        return (state.get(AWAITED, actor) & ~operations.getLast().bit()) != 0;
    }

    private void handlePlain(State state, Operation message, Steps steps) {
        if (isAvailable(state, 0) && !(hasQueuedCommits(state, 0) && has(QueueRule.PLAIN_MESSAGES_WAIT))) {
            var next = steps.add("the message is handled").set(READ, message.at(0), state.get(MEMORY, 0));
            stage(next, message, 0);
            submit(next, message);
        }
    }

    private void actorSteps(State state, int actor, Steps steps) {
        boolean hasFailed = state.is(HAS_FAILED_RECEIPT, actor);
        var waiting = hasFailed ? QueueRule.ALL_RECEIPTS_BEFORE_READING : QueueRule.EVICTION_WAITS;
        if (state.is(HOLDER, actor)) {
            release(state, operations.get(state.get(HOLDER, actor) - 1), actor, steps);
        } else if (!state.is(AWAITED, actor) || (hasQueuedCommits(state, actor) && !has(waiting))) {
            load(steps.add(actor + (hasFailed ? " reads its state again" : " is evicted")), actor);
        }
        int kept = has(QueueRule.FORGET_WHEN_DURABLE) ? state.get(RECENT, actor) & state.get(AWAITED, actor) : 0;
        if (kept != state.get(RECENT, actor) && !hasFailed) {
            invalidateLookups(
                    steps.add(actor + " forgets an id").set(RECENT, actor, kept),
                    actor,
                    QueueRule.LOOKUP_CHECKS_FORGOTTEN);
        }
        if (workload == Workload.HANDOVER && hasFailed && (state.get(STORED, actor) & FOREIGN_CHANGE) == 0) {
            steps.add("another instance writes " + actor)
                    .add(STORED, actor, FOREIGN_CHANGE)
                    .add(STORED_NUMBER, actor, 1);
        }
    }

    private void release(State state, Operation tx, int actor, Steps steps) {
        int phase = state.get(PHASE, tx.number());
        boolean isStaged = (state.get(AWAITED, actor) & tx.bit()) != 0;
        boolean staysHeld =
                isStaged ? tx.hasAction(actor) && has(QueueRule.ACTIONS_STAY_HELD) : has(QueueRule.READERS_STAY_HELD);
        if (phase > QUEUED) {
            if (!isStaged || state.get(AWAITED, actor) == tx.bit() || !has(QueueRule.ABORTS_WAIT)) {
                completeReceipt(steps.add(tx + " releases " + actor).set(HOLDER, actor, 0), tx, actor, false);
            }
        } else if (!staysHeld && phase >= (has(QueueRule.QUEUE_BEFORE_RELEASE) ? QUEUED : PREPARED)) {
            var next = steps.add(tx + " releases " + actor + " early").set(HOLDER, actor, 0);
            if (tx.hasAction(actor)) {
                next.set(IS_ANNOUNCED, tx.number(), true);
            }
        }
    }

    private void load(State next, int actor) {
        next.set(MEMORY, actor, next.get(STORED, actor))
                .set(LAST_NUMBER, actor, next.get(STORED_NUMBER, actor))
                .set(HOLDER, actor, 0)
                .set(AWAITED, actor, 0)
                .set(HAS_FAILED_RECEIPT, actor, 0)
                .set(RECENT, actor, 0);
        invalidateLookups(next, actor, QueueRule.LOOKUP_CHECKS_EPOCH);
    }

    private void invalidateLookups(State next, int actor, QueueRule rule) {
        for (var each : operations) {
            if (has(rule) && next.is(LOOKUP, each.at(actor))) {
                next.set(LOOKUP, each.at(actor), MUST_REPEAT);
            }
        }
    }

    /** Loses the queue. Operations that have not begun run in the next process. */
    private void kill(State next) {
        for (var each : operations) {
            int phase = next.get(PHASE, each.number());
            boolean hasBegun = phase > (each.hasId() ? LOOKING_UP : ACQUIRING) || next.is(PROGRESS, each.number());
            if (hasBegun && phase <= QUEUED) {
                end(next, each, UNKNOWN);
            }
        }
        for (int actor = 0; actor < ACTORS; actor++) {
            load(next, actor);
        }
    }

    // ---- invariants

    private static void checkReads(State next, Operation operation) {
        for (int actor = 0; actor < ACTORS; actor++) {
            if (operation.reads(actor) && next.get(READ, operation.at(actor)) != next.get(STORED, actor)) {
                next.set(HAS_STALE_READ, 0, true);
            }
        }
    }

    @Override
    public Optional<String> violation(State state, List<Step> steps) {
        if (state.is(HAS_STALE_READ, 0)) {
            return Optional.of("an answer has no serialization point");
        } else if (state.is(HAS_RUN_TWICE, 0)) {
            return Optional.of("a handler ran twice for one id");
        } else if (state.is(HAS_LOST_MESSAGE, 0)) {
            return Optional.of("a plain message was lost with a transaction");
        } else if (state.is(HAS_NEEDLESS_REFUSAL, 0)) {
            return Optional.of("a commit was refused that depends on no failed one");
        } else if (state.get(PERMANENT_FAILURES, 0) > state.faults()) {
            return Optional.of("one fault failed several transactions permanently");
        } else if (IntStream.range(0, ACTORS).anyMatch(each -> answersWrongly(state, each))) {
            return Optional.of("an actor would answer from a state that is not the stored one");
        } else if (isStuck(state, steps)) {
            return Optional.of("deadlock");
        }
        return operations.stream()
                .map(each -> wrongOutcome(state, each))
                .filter(each -> !each.isEmpty())
                .findFirst();
    }

    private static boolean answersWrongly(State state, int actor) {
        return isAvailable(state, actor)
                && !state.is(AWAITED, actor)
                && state.get(MEMORY, actor) != state.get(STORED, actor);
    }

    /** An idle actor can always be evicted, which is no progress. */
    private boolean isStuck(State state, List<Step> steps) {
        return steps.stream().allMatch(each -> each.isFault() || each.name().endsWith("evicted"))
                && (IntStream.range(0, ACTORS).anyMatch(each -> !isAvailable(state, each))
                        || operations.stream().anyMatch(each -> state.get(PHASE, each.number()) <= QUEUED));
    }

    private static String wrongOutcome(State state, Operation operation) {
        boolean isStored = false;
        boolean isMissing = false;
        for (int actor : operation.participants()) {
            boolean hasChange = (state.get(STORED, actor) & operation.bit()) != 0;
            isStored |= hasChange;
            isMissing |= operation.writes(actor) && !hasChange;
        }
        int phase = state.get(PHASE, operation.number());
        if (isStored && isMissing) {
            return "a part of a transaction is stored";
        } else if (isStored && phase == ABORTED) {
            return "an aborted operation is stored";
        }
        return isMissing && phase > QUEUED && state.is(IS_ANNOUNCED, operation.number())
                ? "a lost operation has had an effect"
                : "";
    }
}
