package dev.casty.cluster;

/**
 * Implemented by a replicated actor with {@link Consistency#ONE} to resolve conflicts between two versions of its
 * state. Conflicts arise when the actor runs on both sides of a network partition. If the actor doesn't implement this
 * interface, the last writer wins and the changes of the other version are lost.
 *
 * @param <A> the actor's own class
 * @since 0.1.0
 */
public interface Mergeable<A> {
    /**
     * Merges the changes of another version into this instance. Casty calls this method between two messages, so it can
     * access the actor's fields like a handler.
     *
     * <p>The merge must be commutative, because two nodes may each merge the other's version at the same time. For
     * example, take the union of two sets, or add the difference between {@code theirs} and {@code base} to a counter.
     *
     * @param base an instance with the state of the common ancestor of both versions
     * @param theirs an instance with the state of the other version
     */
    void merge(A base, A theirs);
}
