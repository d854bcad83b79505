package dev.casty.cluster.authority.register;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.RegisterMessage.Names;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Iterator;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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
public final class Amendments {
    /** The register that holds the voter configuration. */
    public static final String REGISTER = "founders";

    /** The maximum number of concurrent register reads. */
    private static final int WINDOW = 64;

    private final long self;
    private final Loop loop;
    private final RegisterAuthority authority;
    private final RegisterAuthority.Effects effects;
    private final long patienceNanos;
    private @Nullable Survey survey;
    private int surveys;
    private boolean busy;
    /** The number of the latest configuration that this node knows to be settled. */
    private long settled;

    /** Creates the protocol for the node whose proposer ID is {@code self}. */
    public Amendments(
            long self, Loop loop, RegisterAuthority authority, long patienceNanos, RegisterAuthority.Effects effects) {
        this.self = self;
        this.loop = loop;
        this.authority = authority;
        this.patienceNanos = patienceNanos;
        this.effects = effects;
    }

    /** The contents of the configuration register. */
    private record Law(Charter charter, boolean settled) {
        byte[] toBytes() {
            var out = Unpooled.buffer().writeBoolean(settled);
            charter.write(out);
            return ByteBufUtil.getBytes(out);
        }

        static Law of(Register register) {
            var in = Unpooled.wrappedBuffer(register.value());
            boolean settled = Primitives.readByte(in) != 0;
            return new Law(Charter.read(in), settled);
        }
    }

    /** Returns the register value that marks a configuration as settled. */
    public static byte[] settled(Charter charter) {
        return new Law(charter, true).toBytes();
    }

    /** Returns whether this node is running a change. */
    public boolean isBusy() {
        return busy;
    }

    /** Returns whether the latest configuration that this node knows is settled. */
    public boolean isSettled() {
        return settled >= authority.charter().number();
    }

    /** Handles a voter's response to a register scan. */
    public void received(long founder, Names names) {
        if (survey != null) {
            survey.received(founder, names);
        }
    }

    /**
     * Completes any unfinished change, and then applies another.
     *
     * @param change maps the current configuration to the next, or to itself if nothing should change
     * @param done receives whether the change has taken effect. If not, it may still do so later, and the caller should
     *     retry
     */
    public void amend(UnaryOperator<Charter> change, Consumer<Boolean> done) {
        if (busy || authority.charter().stores().isEmpty()) {
            done.accept(false);
            return;
        }
        busy = true;
        read(change, good -> {
            busy = false;
            done.accept(good);
        });
    }

    private void read(UnaryOperator<Charter> change, Consumer<Boolean> done) {
        then(authority.read(REGISTER), done, register -> {
            var law = register.version() == 0
                    ? new Law(Charter.of(authority.charter().first()), true)
                    : Law.of(register);
            authority.follow(law.charter());
            if (law.charter().number() != authority.charter().number()) {
                done.accept(false);
            } else if (law.settled()) {
                settled = law.charter().number();
                propose(register.version(), law.charter(), change.apply(law.charter()), done);
            } else {
                settle(register.version(), law.charter(), good -> {
                    if (good) {
                        read(change, done);
                    } else {
                        done.accept(false);
                    }
                });
            }
        });
    }

    private void propose(long version, Charter now, Charter next, Consumer<Boolean> done) {
        if (next.equals(now)) {
            done.accept(true);
            return;
        }
        if (!next.mayFollow(now)) {
            throw new IllegalArgumentException(next + " must differ from " + now + " by exactly one voter");
        }
        var rollCall = survey(next, now, done, none -> enact(version, next, done));
        rollCall.callRoll(patienceNanos);
    }

    private void enact(long version, Charter next, Consumer<Boolean> done) {
        write(version, new Law(next, false), done, (written, law) -> {
            authority.follow(next);
            settle(written, next, done);
        });
    }

    private void settle(long version, Charter charter, Consumer<Boolean> done) {
        Consumer<Boolean> reread = good -> {
            if (good) {
                write(version, new Law(charter, true), done, (written, law) -> {
                    settled = charter.number();
                    done.accept(true);
                });
            } else {
                done.accept(false);
            }
        };
        var asking = survey(charter, charter, done, names -> new Rereading(names, reread).begin());
        asking.begin(patienceNanos);
    }

    /** Creates a scan, without starting it, and routes subsequent responses to it. */
    private Survey survey(Charter of, Charter under, Consumer<Boolean> done, Consumer<SortedSet<String>> answered) {
        var made = new Survey(of, under, new Ballot(++surveys, self), loop, effects, names -> {
            survey = null;
            if (names == null) {
                done.accept(false);
            } else {
                answered.accept(names);
            }
        });
        survey = made;
        return made;
    }

    private void write(long over, Law next, Consumer<Boolean> done, BiConsumer<Long, Law> written) {
        then(authority.change(REGISTER, over, next.toBytes()), done, register -> {
            if (register.holds(next.toBytes())) {
                written.accept(register.version(), next);
            } else {
                done.accept(false);
            }
        });
    }

    private void then(CompletableFuture<Register> result, Consumer<Boolean> done, Consumer<Register> next) {
        var unused = result.whenComplete((register, failure) -> loop.execute(() -> {
            if (register == null) {
                done.accept(false);
            } else {
                next.accept(register);
            }
        }));
    }

    /** Reads registers with full rounds, a few at a time, so that a majority of the new voters has their values. */
    private final class Rereading {
        private final Iterator<String> left;
        private final Consumer<Boolean> done;
        private int reading;
        private boolean failed;

        Rereading(SortedSet<String> names, Consumer<Boolean> done) {
            left = names.iterator();
            this.done = done;
        }

        void begin() {
            while (!failed && reading < WINDOW && left.hasNext()) {
                reading++;
                var unused = authority
                        .readByAttempt(left.next())
                        .whenComplete((register, failure) -> loop.execute(() -> read(register != null)));
            }
            if (reading == 0) {
                done.accept(!failed);
            }
        }

        private void read(boolean good) {
            reading--;
            failed |= !good;
            begin();
        }
    }
}
