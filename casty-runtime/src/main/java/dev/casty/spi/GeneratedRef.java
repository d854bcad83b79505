package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.ReplyTo;
import dev.casty.UnionRef;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.stream.History;
import dev.casty.transaction.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all generated refs.
 *
 * @since 0.1.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone doesn't know that @hidden is valid on members
public abstract class GeneratedRef implements ActorRef {
    private final Target target;

    /** Constructor for generated subclasses, which {@link ActorType#ref} instantiates. */
    protected GeneratedRef(Target target) {
        this.target = Objects.requireNonNull(target, "target");
    }

    /**
     * Casts a ref to this class, which every valid {@link ActorRef} extends.
     *
     * @throws IllegalArgumentException if the ref is not a generated one
     */
    public static GeneratedRef of(ActorRef ref) {
        if (Objects.requireNonNull(ref, "ref") instanceof GeneratedRef generated) {
            return generated;
        }
        throw new IllegalArgumentException(
                ref.getClass().getName() + " is not a generated ref, so it doesn't refer to an actor");
    }

    /** Returns the generated descriptor of the actor's class. */
    protected abstract ActorType<?, ?> type();

    /**
     * Returns the generated descriptor of the actor's class.
     *
     * @hidden
     */
    public final ActorType<?, ?> actorType() {
        return type();
    }

    /**
     * Returns the ref to which a recipient sends, or null if it is not backed by a ref.
     *
     * @hidden
     */
    public static @Nullable GeneratedRef behind(Recipient<?> recipient) {
        return switch (recipient) {
            case GeneratedRef ref -> ref;
            case Forwarding forwarding -> forwarding.ref();
            default -> null;
        };
    }

    /**
     * Returns the ref to watch for a recipient.
     *
     * @throws IllegalArgumentException if the recipient is not backed by a ref
     * @hidden
     */
    public static GeneratedRef watchedBehind(Recipient<?> recipient) {
        var ref = behind(Objects.requireNonNull(recipient, "recipient"));
        if (ref == null) {
            var kind = recipient instanceof ReplyTo<?>
                    ? "ReplyTo"
                    : recipient.getClass().getName();
            throw new IllegalArgumentException("a watched recipient must be an actor's ref or the result of"
                    + " ref.as(...), but was a " + kind + ", which has no actor that could stop");
        }
        return ref;
    }

    /**
     * Returns this ref as a recipient of all of its messages.
     *
     * @hidden
     */
    public final Recipient<?> anyRecipient() {
        return new Narrowed<>(this);
    }

    /**
     * Returns the target to which this ref sends.
     *
     * @hidden
     */
    public final Target target() {
        return target;
    }

    /** Returns whether the actor accepts messages of this class. */
    public final boolean takes(Class<?> message) {
        return type().messages().indexOf(message) >= 0;
    }

    /** Sends an untyped message, which the caller must have checked with {@link #takes}. */
    public final void tellUntyped(Object message) {
        target.tell(message);
    }

    /**
     * Performs a blocking ask with an untyped message, which the caller must have checked with {@link #takes}. A null
     * timeout selects the system's default.
     */
    public final @Nullable Object askUntyped(Object message, @Nullable Duration timeout) {
        return target.ask(message, timeout);
    }

    /** Like {@link #askUntyped}, but returns a future instead of blocking. */
    public final CompletableFuture<@Nullable Object> askUntypedAsync(Object message, @Nullable Duration timeout) {
        return target.askAsync(message, timeout);
    }

    /** Implements the generated {@code send} methods. */
    protected final void tell(Object message) {
        target.tell(Objects.requireNonNull(message, "message"));
    }

    /** Implements {@code ask} with the default timeout. The reply is cast to the type that the handler declares. */
    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"}) // T carries its own nullability
    protected final <T extends @Nullable Object> T askFor(Object message) {
        return (T) target.ask(Objects.requireNonNull(message, "message"), null);
    }

    /** Implements {@code ask} with an explicit timeout. The reply is cast to the type that the handler declares. */
    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"}) // T carries its own nullability
    protected final <T extends @Nullable Object> T askFor(Object message, Duration timeout) {
        return (T) target.ask(Objects.requireNonNull(message, "message"), Objects.requireNonNull(timeout, "timeout"));
    }

    /** Implements {@code askAsync} with the default timeout. */
    protected final <T extends @Nullable Object> CompletableFuture<T> askLater(Object message) {
        return target.askAsync(Objects.requireNonNull(message, "message"), null);
    }

    /** Implements {@code askAsync} with an explicit timeout. */
    protected final <T extends @Nullable Object> CompletableFuture<T> askLater(Object message, Duration timeout) {
        return target.askAsync(Objects.requireNonNull(message, "message"), Objects.requireNonNull(timeout, "timeout"));
    }

    /** Implements {@code within(transaction).ask}. */
    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"}) // T carries its own nullability
    protected final <T extends @Nullable Object> T askIn(Transaction transaction, Object message) {
        if (!(Objects.requireNonNull(transaction, "transaction") instanceof TransactionTarget running)) {
            throw new IllegalArgumentException(
                    "the transaction must be the parameter of a block, but was " + transaction);
        }
        return (T) running.ask(this, Objects.requireNonNull(message, "message"));
    }

    /** Implements {@code events}. */
    @SuppressWarnings("unchecked") // the actor's type decodes only events of the declared type
    protected final <E> Flow.Publisher<Emitted<E>> eventsAfter(EventPosition after) {
        if (!(target.system() instanceof EventSource source)) {
            throw new UnsupportedOperationException("the events of " + this + " can only be read in a running system");
        }
        return (Flow.Publisher<Emitted<E>>)
                (Flow.Publisher<?>) source.eventsOf(this, Objects.requireNonNull(after, "after"));
    }

    /** Implements {@code history}. */
    @SuppressWarnings("unchecked") // the actor's type decodes only events of the declared type
    protected final <E> History<E> loggedEvents() {
        return (History<E>) QuerySource.of(target.system()).history(type(), path());
    }

    @Override
    public final String path() {
        return target.path();
    }

    @Override
    public final <M> Recipient<M> as(Class<M> message) {
        if (!type().messages().takesAll(Objects.requireNonNull(message, "type"))) {
            throw new IllegalArgumentException(this + " does not accept every " + MessageSet.className(message)
                    + "; it accepts " + type().messages());
        }
        return new Narrowed<>(this);
    }

    @Override
    public final UnionRef or(ActorRef other) {
        return UnionRef.of(List.of(this)).or(other);
    }

    /** Returns an untyped union of this ref, followed by the members of {@code other}. */
    public final UnionRef or(UnionRef other) {
        return UnionRef.of(List.of(this)).or(other);
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof GeneratedRef that && target.equals(that.target);
    }

    @Override
    public final int hashCode() {
        return target.hashCode();
    }

    @Override
    public final String toString() {
        return type().name() + "(" + path() + ")";
    }

    /** A ref narrowed to one of its message types. */
    private record Narrowed<M>(GeneratedRef ref) implements Recipient<M>, Forwarding {
        @Override
        public void send(M message) {
            ref.tell(message);
        }

        @Override
        public String toString() {
            return ref.toString();
        }
    }
}
