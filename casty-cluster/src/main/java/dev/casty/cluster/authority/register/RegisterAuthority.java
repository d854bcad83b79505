package dev.casty.cluster.authority.register;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.AuthorityUnavailableException;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.RegisterMessage.Accept;
import dev.casty.cluster.authority.register.RegisterMessage.Accepted;
import dev.casty.cluster.authority.register.RegisterMessage.Names;
import dev.casty.cluster.authority.register.RegisterMessage.Prepare;
import dev.casty.cluster.authority.register.RegisterMessage.Promise;
import dev.casty.cluster.authority.register.RegisterMessage.Recall;
import dev.casty.cluster.authority.register.RegisterMessage.Recalled;
import dev.casty.cluster.authority.register.RegisterMessage.Rejected;
import dev.casty.cluster.authority.register.RegisterMessage.Request;
import dev.casty.cluster.authority.register.RegisterMessage.Response;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The CASPaxos proposer, which reads and changes registers by running rounds against the voters. Operations on the same
 * register run one at a time.
 */
public final class RegisterAuthority implements Authority {
    /** The average time after which an undecided round is retried. */
    private static final long ATTEMPT_NANOS = 250_000_000;
    /**
     * The initial upper bound of the random backoff after being preempted. It doubles with each attempt, so that even a
     * hundred dueling proposers make progress.
     */
    private static final long BACKOFF_NANOS = 20_000_000;

    private static final int MOST_DOUBLINGS = 5;
    /** The number of quorum reads to try before a read falls back to a full round. */
    private static final int POLLS = 5;
    /** The number of registers whose last decision is cached. */
    private static final int MAX_DECIDED = 1_000;

    private final long self;
    private final Loop loop;
    private final RandomGenerator random;
    private final long patienceNanos;
    private final Effects effects;
    private final Map<String, Deque<Operation>> waiting = new HashMap<>();
    /** This proposer's last decision for each register, oldest first. */
    private final LinkedHashMap<String, Decision> decided = new LinkedHashMap<>();

    private Charter charter = Charter.NONE;
    private long lastNumber;

    /** The transport to the acceptors. */
    public interface Effects {
        /** Sends a request, valid only under this configuration, to a voter (possibly this node). It may be lost. */
        void send(long founder, Charter charter, Request request);
    }

    /** A register version that was chosen in one of this proposer's rounds. */
    private record Decision(Charter charter, Ballot ballot, long version) {}

    private static final class Operation {
        private final String name;
        /** The value to write, or null for a read. */
        private final byte @Nullable [] value;

        private final long version;
        private final long since;
        private final CompletableFuture<Register> done = new CompletableFuture<>();
        /** Whether a quorum read may be tried before a full round. */
        private boolean polls;

        private int attempts;

        /** The ballot of the read or round in progress, or null. */
        private @Nullable Ballot ballot;

        private @Nullable Poll poll;
        private @Nullable Attempt attempt;
        /** Whether a retry has been scheduled because of a competing proposer. */
        private boolean givesWay;

        Operation(String name, long version, byte @Nullable [] value, long since) {
            this.name = name;
            this.version = version;
            this.value = value;
            this.since = since;
            polls = value == null;
        }

        void begin(Ballot next) {
            attempts++;
            ballot = next;
            givesWay = false;
            poll = null;
            attempt = null;
        }

        /** Returns whether this is the first attempt to change the version that this proposer decided last. */
        boolean goesOnFrom(Decision before, Charter now) {
            return value != null
                    && attempts == 0
                    && version == before.version()
                    && now.equals(before.charter())
                    && before.ballot().proposer() < Long.MAX_VALUE;
        }

        /** Returns the value to propose, given the current value. */
        Register next(Register current) {
            return value == null || current.version() != version ? current : new Register(version + 1, value);
        }
    }

    /**
     * Creates a proposer. Operations can't succeed until it has a configuration to {@link #follow}.
     *
     * @param self the proposer ID, which must differ from those of all other processes, including earlier ones of this
     *     node
     * @param patienceNanos the timeout of an operation
     */
    public RegisterAuthority(long self, Loop loop, RandomGenerator random, long patienceNanos, Effects effects) {
        this.self = self;
        this.loop = loop;
        this.random = random;
        this.patienceNanos = patienceNanos;
        this.effects = effects;
    }

    /** Returns the latest voter configuration that this node knows. */
    public Charter charter() {
        return charter;
    }

    /** Switches to the given configuration if it is newer than the current one. Call on the loop. */
    public void follow(Charter newer) {
        if (newer.replaces(charter)) {
            charter = newer;
            // A round must not mix votes from two configurations.
            for (var queue : List.copyOf(waiting.values())) {
                var operation = queue.peek();
                if (operation != null) {
                    attempt(operation);
                }
            }
        }
    }

    @Override
    public CompletableFuture<Register> read(String name) {
        return begin(new Operation(name, 0, null, loop.nanoTime()));
    }

    /**
     * Like {@link #read}, but always runs a full round. A majority of the current voters then not only holds the value
     * but has also promised to reject lower ballots, which newly added voters may not have done yet.
     */
    CompletableFuture<Register> readByAttempt(String name) {
        var operation = new Operation(name, 0, null, loop.nanoTime());
        operation.polls = false;
        return begin(operation);
    }

    @Override
    public CompletableFuture<Register> change(String name, long version, byte[] value) {
        if (value.length > RegisterCodec.MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("a register value must be at most " + RegisterCodec.MAX_VALUE_BYTES
                    + " bytes, but was " + value.length);
        }
        return begin(new Operation(name, version, value, loop.nanoTime()));
    }

    private CompletableFuture<Register> begin(Operation operation) {
        loop.execute(() -> {
            var queue = waiting.computeIfAbsent(operation.name, any -> new ArrayDeque<>());
            queue.add(operation);
            if (queue.size() == 1) {
                attempt(operation);
            }
        });
        return operation.done;
    }

    private void attempt(Operation operation) {
        var last = operation.attempt;
        if (operation.done.isDone()) {
            return;
        }
        if (loop.nanoTime() - operation.since > patienceNanos) {
            end(operation);
            operation.done.completeExceptionally(
                    new AuthorityUnavailableException("no consensus on register '" + operation.name + "': "
                            + (charter.stores().isEmpty()
                                    ? "the founders have not all met yet"
                                    : (last == null ? 0 : last.answers()) + " of "
                                            + charter.stores().size() + " founders responded in time")));
            return;
        }
        var before = decided.remove(operation.name);
        if (before != null && operation.goesOnFrom(before, charter)) {
            goOn(operation, before);
        } else {
            var ballot = new Ballot(++lastNumber, self);
            boolean polls = operation.polls && operation.attempts < POLLS;
            operation.begin(ballot);
            operation.poll = polls ? new Poll(ballot, charter) : null;
            operation.attempt = polls ? null : new Attempt(ballot, charter.majority());
            send(polls ? new Recall(operation.name, ballot) : new Prepare(operation.name, ballot));
        }
        attemptAgain(operation, ATTEMPT_NANOS / 2 + random.nextLong(ATTEMPT_NANOS));
    }

    /**
     * Skips phase 1 for a register that this proposer changed last, such as its lease. This is safe because a majority
     * has promised to reject lower ballots, and no ballot lies between the last one and its successor.
     */
    private void goOn(Operation operation, Decision before) {
        var attempt = new Attempt(before.ballot().next(), charter.majority());
        var next = new Register(before.version() + 1, Objects.requireNonNull(operation.value));
        attempt.propose(next);
        operation.begin(attempt.ballot());
        operation.attempt = attempt;
        send(new Accept(operation.name, attempt.ballot(), next));
    }

    private void send(Request request) {
        var current = charter;
        current.stores().forEach(each -> effects.send(each, current, request));
    }

    private void attemptAgain(Operation operation, long nanos) {
        var ballot = operation.ballot;
        loop.schedule(nanos, () -> {
            if (ballot != null && ballot.equals(operation.ballot)) {
                attempt(operation);
            }
        });
    }

    /** Retries after a random delay, so that a competing proposer can finish. */
    private void giveWay(Operation operation) {
        if (!operation.givesWay) {
            operation.givesWay = true;
            attemptAgain(operation, random.nextLong(BACKOFF_NANOS << Math.min(operation.attempts - 1, MOST_DOUBLINGS)));
        }
    }

    /** Handles an acceptor's response. Call on the loop. */
    public void received(long founder, Response response) {
        var queue = waiting.get(response.name());
        var operation = queue == null ? null : queue.peek();
        if (response instanceof Rejected rejected) {
            lastNumber = Math.max(lastNumber, rejected.newer().number());
        }
        if (operation == null
                || !response.ballot().equals(operation.ballot)
                || !charter.stores().contains(founder)) {
            return;
        }
        if (operation.poll != null) {
            recalled(operation, operation.poll, founder, response);
        } else if (operation.attempt != null) {
            voted(operation, operation.attempt, founder, response);
        }
    }

    private void recalled(Operation operation, Poll poll, long founder, Response response) {
        if (response instanceof Recalled recalled) {
            switch (poll.answered(founder, recalled)) {
                case Poll.Decided(var register) -> complete(operation, register);
                // The round in progress may be about to finish.
                case Poll.Undecided any -> giveWay(operation);
                case Poll.Open any -> {}
            }
        }
    }

    private void voted(Operation operation, Attempt attempt, long founder, Response response) {
        switch (response) {
            case Promise promise -> {
                if (attempt.promised(founder, promise)) {
                    promised(operation, attempt);
                }
            }
            case Accepted any -> {
                var proposed = attempt.proposed();
                if (attempt.accepted(founder) && proposed != null) {
                    remember(operation.name, new Decision(charter, attempt.ballot(), proposed.version()));
                    complete(operation, proposed);
                }
            }
            // The round may still succeed; otherwise it is retried soon.
            case Rejected any -> giveWay(operation);
            case Names any -> {}
            case Recalled any -> {}
        }
    }

    private void promised(Operation operation, Attempt attempt) {
        var current = attempt.current();
        var next = operation.next(current);
        attempt.propose(next);
        if (next == current && attempt.isDecided()) {
            complete(operation, current);
        } else {
            send(new Accept(operation.name, attempt.ballot(), next));
        }
    }

    private void remember(String name, Decision decision) {
        decided.putLast(name, decision);
        if (decided.size() > MAX_DECIDED) {
            decided.pollFirstEntry();
        }
    }

    private void complete(Operation operation, Register register) {
        end(operation);
        operation.done.complete(register);
    }

    private void end(Operation operation) {
        operation.ballot = null;
        var queue = waiting.get(operation.name);
        if (queue != null) {
            queue.remove(operation);
            var next = queue.peek();
            if (next == null) {
                waiting.remove(operation.name);
            } else {
                attempt(next);
            }
        }
    }
}
