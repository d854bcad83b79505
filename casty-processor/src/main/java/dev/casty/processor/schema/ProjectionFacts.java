package dev.casty.processor.schema;

import dev.casty.processor.model.ProjectionModel;
import java.util.Optional;

/**
 * Describes a projection's identity with one line per emitter: {@code projection:revenue follows shop.Account: shop.Revenue}.
 * The verb is shared with followers.
 */
public final class ProjectionFacts {
    private static final String PREFIX = "projection:";

    private ProjectionFacts() {}

    public static String subject(ProjectionModel projection) {
        return PREFIX + projection.name();
    }

    /** Returns the name of the projection that a line describes, if any. */
    public static Optional<String> nameIn(Fact fact) {
        return fact.subject().startsWith(PREFIX)
                ? Optional.of(fact.subject().substring(PREFIX.length()))
                : Optional.empty();
    }

    public static Schema of(ProjectionModel projection) {
        var type = projection.declaration().name().reflectionName();
        return new Schema(projection.emitters().stream()
                .map(each -> new Fact(subject(projection), Verb.FOLLOWS, Fact.escaped(each.stableName()), type))
                .toList());
    }
}
