package dev.casty.processor.evolution;

import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.Nullability;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks up the declarations behind the names in a schema. All names are spelled as in the schema file. */
public interface DeclarationLookup {
    /**
     * Returns the position of a part of a type, or empty if the type is not compiled from source.
     *
     * @param part the stored name of the part; empty for the type itself
     */
    Optional<Origin> find(String type, String part);

    /** Returns the names in a type's {@code @Dropped} or {@code @Defaulted} annotation, given by its simple name. */
    Set<String> acknowledged(String type, String annotation);

    /** Returns whether a type of the program is known not to implement {@link Comparable}. */
    boolean lacksNaturalOrder(String type);

    /** Returns whether a type's constructor may throw if it is given null or zero for a part. */
    boolean mayRejectMissing(String type, String part);

    /** Returns whether a type is the record of an operation, of any actor. */
    boolean isOperation(String type);

    /** Returns what a type declares about null for one of its parts. */
    Nullability nullability(String type, String part);

    /** Returns the classes of the actors with a stable name, among the sources and around the related types. */
    List<String> actorsNamed(String subject, Collection<String> related);

    /** Returns whether a projection has this name, among the sources and around the related types. */
    boolean hasProjection(String name, Collection<String> related);

    /** Returns whether an actor class suppresses the error about a shared stable name. */
    boolean mayShareNames(String actor);
}
