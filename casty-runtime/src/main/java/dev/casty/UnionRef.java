package dev.casty;

import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An untyped union of actors, created at run time with {@link ActorRef#or}. Each message is routed to the first member
 * that accepts its class. Messages are checked only at run time; {@link dev.casty.annotation.Union} is the type-safe
 * alternative. Immutable and thread-safe.
 *
 * @since 0.1.0
 */
public final class UnionRef {
    private final List<GeneratedRef> members;

    private UnionRef(List<GeneratedRef> members) {
        this.members = List.copyOf(members);
    }

    /** Creates a union of these refs, in order. For generated code; applications use {@code a.or(b)}. */
    public static UnionRef of(List<? extends ActorRef> refs) {
        var members =
                new ArrayList<GeneratedRef>(Objects.requireNonNull(refs, "refs").size());
        for (var ref : refs) {
            members.add(GeneratedRef.of(ref));
        }
        return new UnionRef(members);
    }

    /** Returns a union of this union's members, followed by {@code other}. */
    public UnionRef or(ActorRef other) {
        var all = new ArrayList<>(members);
        all.add(GeneratedRef.of(other));
        return new UnionRef(all);
    }

    /** Returns a union of this union's members, followed by those of {@code other}. */
    public UnionRef or(UnionRef other) {
        var all = new ArrayList<>(members);
        all.addAll(Objects.requireNonNull(other, "other").members);
        return new UnionRef(all);
    }

    /** Returns the members, in the order in which they are tried. */
    public List<ActorRef> members() {
        return List.copyOf(members);
    }

    /**
     * Sends a message to the first member that accepts it.
     *
     * @throws IllegalArgumentException if no member accepts the message
     */
    public void send(Object message) {
        memberFor(message).tellUntyped(message);
    }

    /**
     * Asks the first member that accepts the message, and blocks until the reply arrives or the default timeout of that
     * member's system expires.
     *
     * @return the reply, or null if the handler only acknowledges the message
     * @throws IllegalArgumentException if no member accepts the message
     * @throws AskException if the ask fails or times out
     */
    public @Nullable Object ask(Object message) {
        return memberFor(message).askUntyped(message, null);
    }

    /** Like {@link #ask(Object)}, with an explicit timeout. */
    public @Nullable Object ask(Object message, Duration timeout) {
        return memberFor(message).askUntyped(message, Objects.requireNonNull(timeout, "timeout"));
    }

    /**
     * Like {@link #ask(Object)}, but returns a future that completes with the reply or fails with an
     * {@link AskException}.
     */
    public CompletableFuture<@Nullable Object> askAsync(Object message) {
        return memberFor(message).askUntypedAsync(message, null);
    }

    /** Like {@link #askAsync(Object)}, with an explicit timeout. */
    public CompletableFuture<@Nullable Object> askAsync(Object message, Duration timeout) {
        return memberFor(message).askUntypedAsync(message, Objects.requireNonNull(timeout, "timeout"));
    }

    private GeneratedRef memberFor(Object message) {
        Objects.requireNonNull(message, "message");
        for (var member : members) {
            if (member.takes(message.getClass())) {
                return member;
            }
        }
        var what = message instanceof Operation<?> operation
                ? "a call of " + operation.name(true)
                : "a " + message.getClass().getName();
        throw new IllegalArgumentException(
                "no member of " + this + " accepts " + what + "; add an actor that does with .or(ref)");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UnionRef that && members.equals(that.members);
    }

    @Override
    public int hashCode() {
        return members.hashCode();
    }

    @Override
    public String toString() {
        return members.stream().map(Object::toString).collect(Collectors.joining(" | "));
    }
}
