package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.UnionRef;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the refs that are generated for {@code @Union} types. Two unions are equal if their members are.
 *
 * @since 0.1.0
 */
public abstract class GeneratedUnion {
    /** Constructor for generated subclasses, which pass their {@linkplain GeneratedCode version}. */
    protected GeneratedUnion(int version) {
        GeneratedCode.requireCurrent(getClass(), version);
    }

    /** Rejects a generated subclass that has no version. */
    protected GeneratedUnion() {
        this(GeneratedCode.UNVERSIONED);
    }

    /** Returns the members in declaration order, with nested unions flattened. */
    public abstract List<ActorRef> members();

    /**
     * Returns a union of the same class in which every member, including those of nested unions, is replaced by the
     * result of {@code mapper}.
     *
     * @param mapper must return a ref of the same class as its argument
     */
    @SuppressWarnings("unchecked") // a generated union is final and returns its own class
    public static <U extends GeneratedUnion> U mapMembers(U union, UnaryOperator<ActorRef> mapper) {
        return (U) union.withMembers(mapper);
    }

    /** Implements {@link #mapMembers}. */
    protected abstract GeneratedUnion withMembers(UnaryOperator<ActorRef> mapper);

    /** Returns an untyped union of this union's members, followed by {@code other}. */
    public final UnionRef or(ActorRef other) {
        return untyped().or(other);
    }

    /** Returns an untyped union of this union's members, followed by those of {@code other}. */
    public final UnionRef or(UnionRef other) {
        return untyped().or(other);
    }

    /** Returns an untyped union of the same members, which checks messages at run time. */
    public final UnionRef untyped() {
        return UnionRef.of(members());
    }

    /**
     * Implements {@code as}.
     *
     * @param spanning the sealed types whose messages are divided among several members
     */
    protected final <M> Recipient<M> narrow(Class<M> type, Class<?>... spanning) {
        Objects.requireNonNull(type, "type");
        for (var member : members()) {
            if (GeneratedRef.of(member).actorType().messages().takesAll(type)) {
                return member.as(type);
            }
        }
        if (!List.of(spanning).contains(type)) {
            throw new IllegalArgumentException(this + " does not accept every " + MessageSet.className(type));
        }
        return new NarrowedUnion<>(untyped());
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof GeneratedUnion that && members().equals(that.members());
    }

    @Override
    public final int hashCode() {
        return members().hashCode();
    }

    @Override
    public final String toString() {
        return untyped().toString();
    }

    /** A union narrowed to a sealed type that no single member accepts. */
    private record NarrowedUnion<M>(UnionRef union) implements Recipient<M> {
        @Override
        public void send(M message) {
            union.send(message);
        }

        @Override
        public String toString() {
            return union.toString();
        }
    }
}
