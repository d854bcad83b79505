package m;

import dev.casty.ActorContext;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.codec.Codec;
import dev.casty.spi.ActorType;
import dev.casty.spi.Generated;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.MethodRef;
import dev.casty.spi.OnceKey;
import dev.casty.spi.RefCodecs;
import dev.casty.spi.Target;
import dev.casty.transaction.Transaction;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A reference to a {@link Wallet} actor, with typed methods to send and ask.
 */
@Generated("dev.casty.processor")
public final class WalletRef extends GeneratedRef implements MethodRef<WalletRef.OneWay> {
    WalletRef(Target target) {
        super(target);
    }

    /**
     * Returns a spec for a {@link Wallet} with these arguments, to pass to {@code actor(...)}.
     */
    public static ActorSpec<WalletRef> spec(String id) {
        return ActorSpec.of(WalletDispatch.TYPE, () -> new Wallet(id), out -> WalletDispatch.packArguments(out, id));
    }

    /**
     * Returns a ref to the actor with this key, which its next message activates. Does not block.
     *
     * @throws IllegalArgumentException if the key is empty, too long or not valid Unicode
     */
    public static WalletRef of(ActorSystem system, String id) {
        return WalletDispatch.TYPE.key().ref(system, nameOf(id));
    }

    /**
     * Returns a ref to the actor with this key in the system of another actor.
     */
    public static WalletRef of(ActorContext<?> ctx, String id) {
        return of(ctx.system(), id);
    }

    /**
     * Returns a ref to the actor with this key if it has a stored state, without activating it.
     * Blocks, and throws a {@code JournalException} if the storage is unavailable.
     */
    public static Optional<WalletRef> find(ActorSystem system, String id) {
        return WalletDispatch.TYPE.key().find(system, nameOf(id));
    }

    /**
     * Returns the actors that have a stored state, in no particular order and without activating
     * them. The stream is not a snapshot. It blocks while it loads the next page, and throws a
     * {@code JournalException} if the storage is unavailable.
     */
    public static Stream<WalletRef> all(ActorSystem system) {
        return WalletDispatch.TYPE.key().all(system);
    }

    private static String nameOf(String id) {
        Objects.requireNonNull(id, "id");
        return WalletDispatch.TYPE.key().name().text("id", id).build();
    }

    /**
     * Returns the codec for refs of this type.
     */
    public static Codec<WalletRef> codec() {
        return RefCodecs.ref(() -> WalletDispatch.TYPE);
    }

    @Override
    protected ActorType<?, ?> type() {
        return WalletDispatch.TYPE;
    }

    void send(WalletOp message) {
        super.tell(message);
    }

    public void send(WalletOp.Deposit message) {
        super.tell(message);
    }

    public long ask(WalletOp.Deposit message) {
        return this.<Long>askFor(message);
    }

    public long ask(WalletOp.Deposit message, Duration timeout) {
        return this.<Long>askFor(message, timeout);
    }

    public CompletableFuture<Long> askAsync(WalletOp.Deposit message) {
        return askLater(message);
    }

    public CompletableFuture<Long> askAsync(WalletOp.Deposit message, Duration timeout) {
        return askLater(message, timeout);
    }

    void send(WalletOp.Expire message) {
        super.tell(message);
    }

    void ask(WalletOp.Expire message) {
        askFor(message);
    }

    void ask(WalletOp.Expire message, Duration timeout) {
        askFor(message, timeout);
    }

    CompletableFuture<Void> askAsync(WalletOp.Expire message) {
        return askLater(message);
    }

    CompletableFuture<Void> askAsync(WalletOp.Expire message, Duration timeout) {
        return askLater(message, timeout);
    }

    /**
     * Calls {@link Wallet#deposit}, and waits for its reply.
     */
    public long deposit(long cents, String card) {
        return WalletRef.super.<Long>askFor(new WalletOp.Deposit(cents, card));
    }

    /**
     * Calls {@link Wallet#expire}, and waits for its reply.
     */
    void expire() {
        WalletRef.super.askFor(new WalletOp.Expire());
    }

    /**
     * Returns the operations with a timeout other than the system's default.
     */
    public Timed ask(Duration timeout) {
        return new Timed(Objects.requireNonNull(timeout, "timeout"));
    }

    /**
     * Returns the operations as asks that return a future instead of blocking.
     */
    public Async askAsync() {
        return new Async(null);
    }

    /**
     * Like {@link #askAsync()}, with a timeout other than the system's default.
     */
    public Async askAsync(Duration timeout) {
        return new Async(Objects.requireNonNull(timeout, "timeout"));
    }

    @Override
    public OneWay send() {
        return new OneWay();
    }

    /**
     * Starts an idempotent request: the actor handles an id once, and repeats its reply.
     */
    public Once once(String id) {
        return new Once(OnceKey.of(id));
    }

    /**
     * Starts a request from an ordered source: the actor skips it unless its number is the highest yet.
     */
    public BlockingOnce once(String source, long number) {
        return new BlockingOnce(OnceKey.of(source, number));
    }

    /**
     * Returns the asks that are part of a transaction, in which this actor must participate.
     */
    public InTransaction within(Transaction transaction) {
        return new InTransaction(transaction);
    }

    /**
     * Operations that wait for their replies, with a timeout.
     */
    public final class Timed {
        private final Duration timeout;

        private Timed(Duration timeout) {
            this.timeout = timeout;
        }

        /**
         * Calls {@link Wallet#deposit}, and waits for its reply.
         */
        public long deposit(long cents, String card) {
            return WalletRef.super.<Long>askFor(new WalletOp.Deposit(cents, card), this.timeout);
        }

        /**
         * Calls {@link Wallet#expire}, and waits for its reply.
         */
        void expire() {
            WalletRef.super.askFor(new WalletOp.Expire(), this.timeout);
        }
    }

    /**
     * Operations that return futures for their replies.
     */
    public final class Async {
        private final Duration timeout;

        private Async(Duration timeout) {
            this.timeout = timeout;
        }

        /**
         * Calls {@link Wallet#deposit}, and returns a future for its reply.
         */
        public CompletableFuture<Long> deposit(long cents, String card) {
            return this.ask(new WalletOp.Deposit(cents, card));
        }

        /**
         * Calls {@link Wallet#expire}, and returns a future for its reply.
         */
        CompletableFuture<Void> expire() {
            return this.ask(new WalletOp.Expire());
        }

        private <R> CompletableFuture<R> ask(Object message) {
            return timeout == null ? WalletRef.super.askLater(message) : WalletRef.super.askLater(message, timeout);
        }
    }

    /**
     * Operations that are sent without waiting, so that the caller sees no reply or failure.
     */
    public final class OneWay {
        private OneWay() {
        }

        /**
         * Returns this object, so that {@code deliverTo(ref).send()} compiles in every actor.
         */
        public OneWay send() {
            return this;
        }

        /**
         * Sends a call of {@link Wallet#deposit} without waiting for it.
         */
        public void deposit(long cents, String card) {
            WalletRef.super.tell(new WalletOp.Deposit(cents, card));
        }

        /**
         * Sends a call of {@link Wallet#expire} without waiting for it.
         */
        void expire() {
            WalletRef.super.tell(new WalletOp.Expire());
        }

        void send(WalletOp message) {
            WalletRef.super.tell(message);
        }

        public void send(WalletOp.Deposit message) {
            WalletRef.super.tell(message);
        }

        void send(WalletOp.Expire message) {
            WalletRef.super.tell(message);
        }
    }

    /**
     * A request that is safe to repeat. It is retried through a failover until its timeout.
     */
    public class BlockingOnce {
        final OnceKey key;

        private BlockingOnce(OnceKey key) {
            this.key = key;
        }

        public long ask(WalletOp.Deposit message) {
            return WalletRef.this.<Long>askFor(key.with(message));
        }

        public long ask(WalletOp.Deposit message, Duration timeout) {
            return WalletRef.this.<Long>askFor(key.with(message), timeout);
        }

        void ask(WalletOp.Expire message) {
            askFor(key.with(message));
        }

        void ask(WalletOp.Expire message, Duration timeout) {
            askFor(key.with(message), timeout);
        }

        /**
         * Calls {@link Wallet#deposit}, and waits for its reply.
         */
        public long deposit(long cents, String card) {
            return WalletRef.super.<Long>askFor(BlockingOnce.this.key.with(new WalletOp.Deposit(cents, card)));
        }

        /**
         * Calls {@link Wallet#expire}, and waits for its reply.
         */
        void expire() {
            WalletRef.super.askFor(BlockingOnce.this.key.with(new WalletOp.Expire()));
        }

        /**
         * Returns the operations with a timeout other than the system's default.
         */
        public TimedOnce ask(Duration timeout) {
            return new TimedOnce(Objects.requireNonNull(timeout, "timeout"));
        }

        /**
         * Operations that wait for their replies, with a timeout.
         */
        public final class TimedOnce {
            private final Duration timeout;

            private TimedOnce(Duration timeout) {
                this.timeout = timeout;
            }

            /**
             * Calls {@link Wallet#deposit}, and waits for its reply.
             */
            public long deposit(long cents, String card) {
                return WalletRef.super.<Long>askFor(BlockingOnce.this.key.with(new WalletOp.Deposit(cents, card)), this.timeout);
            }

            /**
             * Calls {@link Wallet#expire}, and waits for its reply.
             */
            void expire() {
                WalletRef.super.askFor(BlockingOnce.this.key.with(new WalletOp.Expire()), this.timeout);
            }
        }
    }

    /**
     * A request with an id. It needs no order, so it can also be asked without blocking.
     */
    public final class Once extends BlockingOnce {
        private Once(OnceKey key) {
            super(key);
        }

        public CompletableFuture<Long> askAsync(WalletOp.Deposit message) {
            return askLater(key.with(message));
        }

        public CompletableFuture<Long> askAsync(WalletOp.Deposit message, Duration timeout) {
            return askLater(key.with(message), timeout);
        }

        CompletableFuture<Void> askAsync(WalletOp.Expire message) {
            return askLater(key.with(message));
        }

        CompletableFuture<Void> askAsync(WalletOp.Expire message, Duration timeout) {
            return askLater(key.with(message), timeout);
        }

        /**
         * Returns the operations as asks that return a future instead of blocking.
         */
        public AsyncOnce askAsync() {
            return new AsyncOnce(null);
        }

        /**
         * Like {@link #askAsync()}, with a timeout other than the system's default.
         */
        public AsyncOnce askAsync(Duration timeout) {
            return new AsyncOnce(Objects.requireNonNull(timeout, "timeout"));
        }

        /**
         * Operations that return futures for their replies.
         */
        public final class AsyncOnce {
            private final Duration timeout;

            private AsyncOnce(Duration timeout) {
                this.timeout = timeout;
            }

            /**
             * Calls {@link Wallet#deposit}, and returns a future for its reply.
             */
            public CompletableFuture<Long> deposit(long cents, String card) {
                return this.ask(Once.this.key.with(new WalletOp.Deposit(cents, card)));
            }

            /**
             * Calls {@link Wallet#expire}, and returns a future for its reply.
             */
            CompletableFuture<Void> expire() {
                return this.ask(Once.this.key.with(new WalletOp.Expire()));
            }

            private <R> CompletableFuture<R> ask(Object message) {
                return timeout == null ? WalletRef.super.askLater(message) : WalletRef.super.askLater(message, timeout);
            }
        }
    }

    /**
     * Asks whose changes take effect only if their transaction commits.
     */
    public final class InTransaction {
        private final Transaction transaction;

        private InTransaction(Transaction transaction) {
            this.transaction = transaction;
        }

        public long ask(WalletOp.Deposit message) {
            return WalletRef.this.<Long>askIn(transaction, message);
        }

        void ask(WalletOp.Expire message) {
            askIn(transaction, message);
        }

        /**
         * Calls {@link Wallet#deposit}, and waits for its reply.
         */
        public long deposit(long cents, String card) {
            return WalletRef.super.<Long>askIn(this.transaction, new WalletOp.Deposit(cents, card));
        }

        /**
         * Calls {@link Wallet#expire}, and waits for its reply.
         */
        void expire() {
            WalletRef.super.askIn(this.transaction, new WalletOp.Expire());
        }
    }
}
