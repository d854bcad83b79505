package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Iterator;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adds or removes one Paxos voter at a time while the cluster stays available. This is the membership change of
 * CASPaxos, with numbered configurations:
 *
 * <ol>
 *   <li>A majority of the current voters writes the next configuration to a register, so there is only one successor. A
 *       majority of the new voters must respond first, because a configuration that can't reach a quorum can't be
 *       undone.
 *   <li>Proposers switch to the new configuration, and acceptors that have stored it reject proposals under older ones.
 *       Once a majority of the new voters has stored it, every old quorum includes one of them.
 *   <li>Every register known to that majority is read with a full Paxos round, which copies its value to a majority of
 *       the new voters.
 *   <li>The configuration is marked as settled. Only then may another change start.
 * </ol>
 *
 * <p>Between the first and the last step, quorums of both configurations may choose values, and any two of them
 * intersect. Every step is idempotent, so another node can resume an interrupted change. A new voter can start with an
 * empty disk, because it has made no promises and the other voters hold the chosen values.
 *
 * <p>Runs on the loop.
 */
public final class Reconfiguration {
    /** The register that holds the voter configuration. */
    public static final String REGISTER = "founders";

    /** The maximum number of concurrent register reads. */
    private static final int MAX_CONCURRENT_READS = 64;

    private final long self;
    private final Loop loop;
    private final Proposer proposer;
    private final Proposer.Effects effects;
    private final long timeoutNanos;
    private @Nullable RegisterScan scan;
    private int scanCount;
    private boolean busy;
    /** The number of the latest configuration that this node knows to be settled. */
    private long settled;

    /** Creates the protocol for the node whose proposer ID is {@code self}. */
    public Reconfiguration(long self, Loop loop, Proposer proposer, long timeoutNanos, Proposer.Effects effects) {
        this.self = self;
        this.loop = loop;
        this.proposer = proposer;
        this.timeoutNanos = timeoutNanos;
        this.effects = effects;
    }

    /** The contents of the configuration register. */
    private record ConfigRecord(VoterConfig config, boolean settled) {
        byte[] toBytes() {
            var out = Unpooled.buffer().writeBoolean(settled);
            config.write(out);
            return ByteBufUtil.getBytes(out);
        }

        static ConfigRecord of(Register register) {
            var in = Unpooled.wrappedBuffer(register.value());
            boolean settled = Primitives.readByte(in) != 0;
            return new ConfigRecord(VoterConfig.read(in), settled);
        }
    }

    /** Returns the register value that marks a configuration as settled. */
    public static byte[] settledValue(VoterConfig config) {
        return new ConfigRecord(config, true).toBytes();
    }

    /** Returns whether this node is running a change. */
    public boolean isBusy() {
        return busy;
    }

    /** Returns whether the latest configuration that this node knows is settled. */
    public boolean isSettled() {
        return settled >= proposer.config().number();
    }

    /** Handles a voter's response to a register scan. */
    public void received(long voter, Names names) {
        if (scan != null) {
            scan.received(voter, names);
        }
    }

    /**
     * Completes any unfinished change, and then applies another.
     *
     * @param readInputs reads the registers that the change depends on and reports its success. It is called after the
     *     configuration was read, so a node that writes such a register and then calls {@link #fence} can't be
     *     overlooked
     * @param change maps the current configuration to the next, or to itself if nothing should change
     * @param done receives whether the change has taken effect. If not, it may still do so later, and the caller should
     *     retry
     */
    public void reconfigure(
            Consumer<Consumer<Boolean>> readInputs, UnaryOperator<VoterConfig> change, Consumer<Boolean> done) {
        Step step = (version, current, finished) -> readInputs.accept(
                ifSucceeded(finished, () -> propose(version, current, change.apply(current), finished)));
        run(step, done);
    }

    /**
     * Completes any unfinished change, and then rewrites the configuration unchanged. If that succeeds, a change that
     * any node has planned earlier, but not yet written, fails its compare-and-set.
     */
    public void fence(Consumer<Boolean> done) {
        run(
                (version, current, finished) ->
                        write(version, new ConfigRecord(current, true), finished, written -> finished.accept(true)),
                done);
    }

    /** An operation on a settled configuration, which the register holds at the given version. */
    private interface Step {
        void start(long version, VoterConfig current, Consumer<Boolean> done);
    }

    private void run(Step step, Consumer<Boolean> done) {
        if (busy || proposer.config().voters().isEmpty()) {
            done.accept(false);
            return;
        }
        busy = true;
        read(step, success -> {
            busy = false;
            done.accept(success);
        });
    }

    private void read(Step step, Consumer<Boolean> done) {
        onSuccess(proposer.read(REGISTER), done, register -> {
            var stored = register.version() == 0
                    ? new ConfigRecord(VoterConfig.of(proposer.config().initialVoters()), true)
                    : ConfigRecord.of(register);
            proposer.adopt(stored.config());
            if (stored.config().number() != proposer.config().number()) {
                done.accept(false);
            } else if (stored.settled()) {
                settled = stored.config().number();
                step.start(register.version(), stored.config(), done);
            } else {
                settle(register.version(), stored.config(), ifSucceeded(done, () -> read(step, done)));
            }
        });
    }

    private void propose(long version, VoterConfig current, VoterConfig next, Consumer<Boolean> done) {
        if (next.equals(current)) {
            done.accept(true);
            return;
        }
        if (!next.isSuccessorOf(current)) {
            throw new IllegalArgumentException(next + " must differ from " + current + " by exactly one voter");
        }
        var quorumCheck = newScan(next, current, done, _ -> commit(version, next, done));
        quorumCheck.checkQuorum(timeoutNanos);
    }

    private void commit(long version, VoterConfig next, Consumer<Boolean> done) {
        write(version, new ConfigRecord(next, false), done, written -> {
            proposer.adopt(next);
            settle(written, next, done);
        });
    }

    private void settle(long version, VoterConfig config, Consumer<Boolean> done) {
        Runnable markSettled = () -> write(version, new ConfigRecord(config, true), done, written -> {
            settled = config.number();
            done.accept(true);
        });
        var reread = ifSucceeded(done, markSettled);
        var fullScan = newScan(config, config, done, names -> new Rescan(names, reread).readMore());
        fullScan.start(timeoutNanos);
    }

    /** Creates a scan, without starting it, and routes subsequent responses to it. */
    private RegisterScan newScan(
            VoterConfig voters,
            VoterConfig requestConfig,
            Consumer<Boolean> done,
            Consumer<SortedSet<String>> answered) {
        var created = new RegisterScan(voters, requestConfig, new Ballot(++scanCount, self), loop, effects, names -> {
            scan = null;
            if (names == null) {
                done.accept(false);
            } else {
                answered.accept(names);
            }
        });
        scan = created;
        return created;
    }

    private void write(long expectedVersion, ConfigRecord next, Consumer<Boolean> done, LongConsumer written) {
        onSuccess(proposer.change(REGISTER, expectedVersion, next.toBytes()), done, register -> {
            if (register.holds(next.toBytes())) {
                written.accept(register.version());
            } else {
                done.accept(false);
            }
        });
    }

    private void onSuccess(CompletableFuture<Register> result, Consumer<Boolean> done, Consumer<Register> next) {
        var _ = result.whenComplete((register, failure) -> loop.execute(() -> {
            if (register == null) {
                done.accept(false);
            } else {
                next.accept(register);
            }
        }));
    }

    /** Returns a callback that continues with {@code next} after a success, and passes a failure to {@code done}. */
    private static Consumer<Boolean> ifSucceeded(Consumer<Boolean> done, Runnable next) {
        return succeeded -> {
            if (succeeded) {
                next.run();
            } else {
                done.accept(false);
            }
        };
    }

    /** Reads registers with full rounds, a few at a time, so that a majority of the new voters has their values. */
    private final class Rescan {
        private final Iterator<String> remaining;
        private final Consumer<Boolean> done;
        private int inFlight;
        private boolean failed;

        Rescan(SortedSet<String> names, Consumer<Boolean> done) {
            remaining = names.iterator();
            this.done = done;
        }

        void readMore() {
            while (!failed && inFlight < MAX_CONCURRENT_READS && remaining.hasNext()) {
                inFlight++;
                var _ = proposer.readWithRound(remaining.next())
                        .whenComplete((register, failure) -> loop.execute(() -> read(register != null)));
            }
            if (inFlight == 0) {
                done.accept(!failed);
            }
        }

        private void read(boolean success) {
            inFlight--;
            failed |= !success;
            readMore();
        }
    }
}
