package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.AuthorityUnavailableException;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Accept;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Accepted;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Prepare;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Promise;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadResult;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadValue;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Rejected;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Request;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Response;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The CASPaxos proposer, which reads and changes registers by running rounds against the voters. Operations on the same
 * register run one at a time.
 */
public final class Proposer implements Authority {
    /**
     * The initial upper bound of the random backoff after being preempted. It doubles with each attempt, so that even a
     * hundred dueling proposers make progress.
     */
    private static final long BACKOFF_NANOS = 20_000_000;

    private static final int MAX_DOUBLINGS = 5;
    /** The most doublings of the retry interval for slow voters. */
    private static final int MAX_SLOWDOWN = 2;
    /** The number of quorum reads to try before a read falls back to a full round. */
    private static final int MAX_QUORUM_READS = 5;
    /** The number of registers whose last decision is cached. */
    private static final int MAX_CACHED_DECISIONS = 1_000;

    private final long self;
    private final Loop loop;
    private final RandomGenerator random;
    private final long timeoutNanos;
    private final Effects effects;
    private final Predicate<String> isBulk;
    private final RoundLimiter limiter;
    private final RetryInterval retryInterval;
    private final Map<String, Deque<Operation>> waiting = new HashMap<>();
    /** This proposer's last decision for each register, oldest first. */
    private final LinkedHashMap<String, Decision> decided = new LinkedHashMap<>();

    private VoterConfig config = VoterConfig.NONE;
    private long lastBallotNumber;

    /** The transport to the acceptors. */
    public interface Effects {
        /** Sends a request, valid only under this configuration, to a voter (possibly this node). It may be lost. */
        void send(long voter, VoterConfig config, Request request);
    }

    /** A register version that was chosen in one of this proposer's rounds. */
    private record Decision(VoterConfig config, Ballot ballot, long version) {}

    private static final class Operation {
        private final String name;
        /** The value to write, or null for a read. */
        private final byte @Nullable [] value;

        private final long version;
        private long startNanos;
        private final CompletableFuture<Register> done = new CompletableFuture<>();
        /** Whether a quorum read may be tried before a full round. */
        private boolean tryQuorumRead;

        private int attempts;
        private long attemptStartNanos;
        /** The attempts that ended without a decision or a competing proposer. */
        private int timeouts;
        /** How often the retry interval is doubled, because voters have responded to rounds that were given up. */
        private int slowdown;

        /** The ballot of the read or round in progress, or null. */
        private @Nullable Ballot ballot;

        private @Nullable QuorumRead quorumRead;
        private @Nullable PaxosRound round;
        /** Whether a retry has been scheduled because of a competing proposer. */
        private boolean backingOff;

        Operation(String name, long version, byte @Nullable [] value, long startNanos) {
            this.name = name;
            this.version = version;
            this.value = value;
            this.startNanos = startNanos;
            tryQuorumRead = value == null;
        }

        void start(Ballot next) {
            attempts++;
            ballot = next;
            backingOff = false;
            quorumRead = null;
            round = null;
        }

        /** Returns whether this is the first attempt to change the version that this proposer decided last. */
        boolean canSkipPrepare(Decision previous, VoterConfig now) {
            return value != null
                    && attempts == 0
                    && version == previous.version()
                    && now.equals(previous.config())
                    && previous.ballot().proposer() < Long.MAX_VALUE;
        }

        void onAttemptEnded() {
            if (!backingOff) {
                timeouts++;
                // More reads would wait for the same absent voters, and use up the time for a round.
                tryQuorumRead &= quorumRead == null || !quorumRead.isSplit();
            }
        }

        /**
         * Returns whether a response belongs to a round that timed out, as on a slow disk. Retrying adds to its load.
         */
        boolean isLate(Response response) {
            return timeouts > 0 && !response.ballot().equals(ballot);
        }

        /** Returns the value to propose, given the current value. */
        Register next(Register current) {
            return value == null || current.version() != version ? current : new Register(version + 1, value);
        }
    }

    /**
     * Creates a proposer. Operations can't succeed until it has a configuration to {@link #adopt}.
     *
     * @param self the proposer ID, which must differ from those of all other processes, including earlier ones of this
     *     node
     * @param timeoutNanos the timeout of an operation
     * @param isBulk selects the registers whose changes come in large numbers, and wait if the voters are slow
     */
    public Proposer(
            long self,
            Loop loop,
            RandomGenerator random,
            long timeoutNanos,
            Predicate<String> isBulk,
            Effects effects) {
        this.isBulk = isBulk;
        this.self = self;
        this.loop = loop;
        this.random = random;
        this.timeoutNanos = timeoutNanos;
        this.effects = effects;
        limiter = new RoundLimiter(loop, timeoutNanos);
        retryInterval = new RetryInterval(timeoutNanos);
    }

    /** Returns the latest voter configuration that this node knows. */
    public VoterConfig config() {
        return config;
    }

    /** Switches to the given configuration if it is newer than the current one. Call on the loop. */
    public void adopt(VoterConfig newer) {
        if (newer.isNewerThan(config)) {
            config = newer;
            // A round must not mix votes from two configurations.
            for (var queue : List.copyOf(waiting.values())) {
                var operation = queue.peek();
                if (operation != null) {
                    startAttempt(operation);
                }
            }
        }
    }

    @Override
    public CompletableFuture<Register> read(String name) {
        return start(new Operation(name, 0, null, loop.nanoTime()));
    }

    /**
     * Like {@link #read}, but always runs a full round. A majority of the current voters then not only holds the value
     * but has also promised to reject lower ballots, which newly added voters may not have done yet.
     */
    CompletableFuture<Register> readWithRound(String name) {
        var operation = new Operation(name, 0, null, loop.nanoTime());
        operation.tryQuorumRead = false;
        return startLimited(operation);
    }

    @Override
    public CompletableFuture<Register> change(String name, long version, byte[] value) {
        if (value.length > PaxosCodec.MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("a register value must be at most " + PaxosCodec.MAX_VALUE_BYTES
                    + " bytes, but was " + value.length);
        }
        var operation = new Operation(name, version, value, loop.nanoTime());
        return isBulk.test(name) ? startLimited(operation) : start(operation);
    }

    private CompletableFuture<Register> startLimited(Operation operation) {
        Supplier<CompletableFuture<?>> start = () -> {
            operation.startNanos = loop.nanoTime();
            return start(operation);
        };
        loop.execute(() -> limiter.submit(start, () -> fail(operation)));
        return operation.done;
    }

    private CompletableFuture<Register> start(Operation operation) {
        loop.execute(() -> {
            var queue = waiting.computeIfAbsent(operation.name, _ -> new ArrayDeque<>());
            queue.add(operation);
            if (queue.size() == 1) {
                startAttempt(operation);
            }
        });
        return operation.done;
    }

    private void startAttempt(Operation operation) {
        if (operation.done.isDone()) {
            return;
        }
        if (isExpired(operation)) {
            dequeue(operation);
            fail(operation);
            return;
        }
        var previous = decided.remove(operation.name);
        if (previous != null && operation.canSkipPrepare(previous, config)) {
            skipPrepare(operation, previous);
        } else {
            var ballot = new Ballot(++lastBallotNumber, self);
            boolean tryQuorumRead = operation.tryQuorumRead && operation.attempts < MAX_QUORUM_READS;
            operation.start(ballot);
            operation.quorumRead = tryQuorumRead ? new QuorumRead(config) : null;
            operation.round = tryQuorumRead ? null : new PaxosRound(ballot, config.majority());
            send(tryQuorumRead ? new ReadValue(operation.name, ballot) : new Prepare(operation.name, ballot));
        }
        operation.attemptStartNanos = loop.nanoTime();
        scheduleRetry(operation, retryInterval.nextNanos(operation.slowdown, random));
    }

    private boolean isExpired(Operation operation) {
        return loop.nanoTime() - operation.startNanos > timeoutNanos;
    }

    private void fail(Operation operation) {
        var last = operation.round;
        operation.done.completeExceptionally(
                new AuthorityUnavailableException("no consensus on register '" + operation.name + "': "
                        + (config.voters().isEmpty()
                                ? "the founders have not all met yet"
                                : (last == null ? 0 : last.responseCount()) + " of "
                                        + config.voters().size() + " founders responded in time")));
    }

    /**
     * Skips phase 1 for a register that this proposer changed last, such as its lease. This is safe because a majority
     * has promised to reject lower ballots, and no ballot lies between the last one and its successor.
     */
    private void skipPrepare(Operation operation, Decision previous) {
        var round = new PaxosRound(previous.ballot().next(), config.majority());
        var next = new Register(previous.version() + 1, Objects.requireNonNull(operation.value));
        round.propose(next);
        operation.start(round.ballot());
        operation.round = round;
        send(new Accept(operation.name, round.ballot(), next));
    }

    private void send(Request request) {
        var current = config;
        current.voters().forEach(each -> effects.send(each, current, request));
    }

    private void scheduleRetry(Operation operation, long nanos) {
        var ballot = operation.ballot;
        loop.schedule(nanos, () -> {
            if (ballot != null && ballot.equals(operation.ballot)) {
                operation.onAttemptEnded();
                startAttempt(operation);
            }
        });
    }

    /** Retries after a random delay, so that a competing proposer can finish. */
    private void backOff(Operation operation) {
        if (!operation.backingOff) {
            operation.backingOff = true;
            scheduleRetry(operation, random.nextLong(BACKOFF_NANOS << Math.min(operation.attempts - 1, MAX_DOUBLINGS)));
        }
    }

    /** Handles an acceptor's response. Call on the loop. */
    public void received(long voter, Response response) {
        var queue = waiting.get(response.name());
        var operation = queue == null ? null : queue.peek();
        if (response instanceof Rejected rejected) {
            lastBallotNumber = Math.max(lastBallotNumber, rejected.newer().number());
        }
        if (operation != null && operation.isLate(response)) {
            operation.slowdown = Math.min(operation.timeouts, MAX_SLOWDOWN);
        }
        if (operation == null
                || !response.ballot().equals(operation.ballot)
                || !config.voters().contains(voter)) {
            return;
        }
        if (operation.quorumRead != null) {
            onReadResult(operation, operation.quorumRead, voter, response);
        } else if (operation.round != null) {
            onVote(operation, operation.round, voter, response);
        }
    }

    private void onReadResult(Operation operation, QuorumRead quorumRead, long voter, Response response) {
        if (response instanceof ReadResult result) {
            switch (quorumRead.onResponse(voter, result)) {
                case QuorumRead.Decided(var register) -> complete(operation, register);
                // The round in progress may be about to finish.
                case QuorumRead.Undecided _ -> backOff(operation);
                case QuorumRead.Incomplete _ -> {}
            }
        }
    }

    private void onVote(Operation operation, PaxosRound round, long voter, Response response) {
        switch (response) {
            case Promise promise -> {
                if (round.onPromise(voter, promise)) {
                    onQuorumPromised(operation, round);
                }
            }
            case Accepted _ -> {
                var proposed = round.proposed();
                if (round.onAccepted(voter) && proposed != null) {
                    cacheDecision(operation.name, new Decision(config, round.ballot(), proposed.version()));
                    complete(operation, proposed);
                }
            }
            // The round may still succeed; otherwise it is retried soon.
            case Rejected _ -> backOff(operation);
            case Names _ -> {}
            case ReadResult _ -> {}
        }
    }

    private void onQuorumPromised(Operation operation, PaxosRound round) {
        var current = round.highestAccepted();
        var next = operation.next(current);
        round.propose(next);
        if (next == current && round.isChosen()) {
            complete(operation, current);
        } else {
            send(new Accept(operation.name, round.ballot(), next));
        }
    }

    private void cacheDecision(String name, Decision decision) {
        decided.putLast(name, decision);
        if (decided.size() > MAX_CACHED_DECISIONS) {
            decided.pollFirstEntry();
        }
    }

    private void complete(Operation operation, Register register) {
        retryInterval.onDecided(loop.nanoTime() - operation.attemptStartNanos);
        dequeue(operation);
        operation.done.complete(register);
    }

    private void dequeue(Operation operation) {
        operation.ballot = null;
        var queue = waiting.get(operation.name);
        if (queue != null) {
            queue.remove(operation);
            // Not left to startAttempt, whose recursion would overflow the stack after a long stall.
            var expired = new ArrayList<Operation>();
            while (!queue.isEmpty() && isExpired(queue.element())) {
                expired.add(queue.remove());
            }
            var next = queue.peek();
            if (next == null) {
                waiting.remove(operation.name);
            } else {
                startAttempt(next);
            }
            expired.forEach(this::fail);
        }
    }
}
