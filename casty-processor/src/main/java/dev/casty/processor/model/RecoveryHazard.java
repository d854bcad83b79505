package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;

/** Code after which a recovered actor would differ from the one that was running, in a way that Casty can't prevent. */
public sealed interface RecoveryHazard {
    Origin origin();

    /**
     * Two parts of the state refer to one object, but are stored separately.
     *
     * @param other the other field; empty for a behavior, and the same field for two of its entries
     * @param method the method that causes it; empty for the constructor
     */
    record StoredTwice(String field, String other, String method, Origin origin) implements RecoveryHazard {}

    /**
     * A field that is not persisted gets a value from the constructor, which recovery then replaces in the state.
     *
     * @param isCertain whether the source shows it, rather than only the types of the fields
     */
    record StaleHolder(String field, String holder, boolean isCertain, Origin origin) implements RecoveryHazard {}

    /**
     * A collection is recovered without its ordering, or can't be stored because of it.
     *
     * @param field empty for a behavior
     * @param method the method that creates the collection; empty for the constructor
     * @param isNested whether the collection is inside the field's value
     */
    record LostOrder(String field, String collectionClass, String method, boolean isNested, Origin origin)
            implements RecoveryHazard {}

    /** A final field holds a collection of an injected dependency, which recovery fills with one actor's state. */
    record ForeignCollection(String field, String dependency, Origin origin) implements RecoveryHazard {}

    /**
     * A record's accessor or constructor computes a component, and does so again whenever the record is stored or read.
     */
    record RecomputedComponent(String record, String component, Origin origin) implements RecoveryHazard {}

    /**
     * A behavior's constructor depends on a field of the actor, which has another value when recovery runs it again.
     */
    record ConstructorUsesActor(String behavior, String field, Origin origin) implements RecoveryHazard {}

    /**
     * The {@code @View} method reads a field that recovery doesn't restore.
     *
     * @param method a handler, hook or helper that changes the field
     */
    record UnpersistedInView(String field, String method, Origin origin) implements RecoveryHazard {}

    /** An anonymous or local class extends a behavior, but only the behavior's own name is stored. */
    record BehaviorSubclass(String behavior, Origin origin) implements RecoveryHazard {}

    /** A behavior's constructor computes a field, and recovery passes it the result as the argument. */
    record RecomputedField(String behavior, String field, Origin origin) implements RecoveryHazard {}
}
