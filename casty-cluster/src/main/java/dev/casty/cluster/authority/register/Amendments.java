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
 * Changes who decides, by one store at a time, while everything goes on. This is the membership change of CASPaxos, with charters that have numbers:
 *
 * <ol>
 *   <li>The next charter is written into a register, by the majority of the one before. So there is one successor. A majority of its own founders has to answer first:
 *       there is no way back from a charter that can decide nothing.
 *   <li>It is followed from then on. Founders who have it in their journal vote for nobody any more who goes by an older one. When a majority of the new founders
 *       has it, the former ones can't decide any more without one of these.
 *   <li>Each register that one of that majority knows is read. Thereby a majority of the new founders has what it holds, whoever had it before.
 *   <li>The charter is called settled. Only then may the next one follow.
 * </ol>
 *
 * <p>Between the first step and the last one the majorities of two charters decide side by side, and any two of them meet. Whoever stops in between, another
 * one goes on: each step may be done twice. A new founder has an empty disk, but has promised nothing to anybody either: the others have what was decided.
 *
 * <p>On the loop.
 */
public final class Amendments {
    /** The register in which the charter is. */
    public static final String REGISTER = "founders";

    /** So many registers are read at once. */
    private static final int WINDOW = 64;

    private final long self;
    private final Loop loop;
    private final RegisterAuthority authority;
    private final RegisterAuthority.Effects effects;
    private final long patienceNanos;
    private @Nullable Survey survey;
    private int surveys;
    private boolean busy;
    /** The number of the last charter of which this node knows that it is settled. */
    private long settled;

    /**
     * By the way of this node to the registers.
     *
     * @param self the number of the node for its proposals
     * @param patienceNanos how long founders may take to answer
     */
    public Amendments(
            long self, Loop loop, RegisterAuthority authority, long patienceNanos, RegisterAuthority.Effects effects) {
        this.self = self;
        this.loop = loop;
        this.authority = authority;
        this.patienceNanos = patienceNanos;
        this.effects = effects;
    }

    /** What the register holds. */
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

    /** What the register holds if nothing is left to do for a charter. */
    public static byte[] settled(Charter charter) {
        return new Law(charter, true).toBytes();
    }

    /** Whether a change is under way here. */
    public boolean isBusy() {
        return busy;
    }

    /** Whether nothing is left to do for the charter that this node knows. */
    public boolean isSettled() {
        return settled >= authority.charter().number();
    }

    /** A founder has told which registers it knows. */
    public void received(long founder, Names names) {
        if (survey != null) {
            survey.received(founder, names);
        }
    }

    /**
     * Finishes what somebody has begun, and then lets another charter follow.
     *
     * @param change makes the next one out of the one that counts; or returns that, and nothing changes
     * @param done whether what was wanted counts now; if not, it may later. Try again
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
            throw new IllegalArgumentException(next + " can't follow " + now + ": one founder more, or one less");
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

    /** One that gets the answers from now on, and has not begun. */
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

    /** Reads registers, some at a time, so that a majority of the present founders has what they hold. */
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
