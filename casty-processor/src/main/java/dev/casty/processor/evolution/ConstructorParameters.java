package dev.casty.processor.evolution;

import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The parameters of a constructor, parsed from a {@code needs} line of the schema file.
 *
 * @param types the type of each parameter by name, in source order
 */
record ConstructorParameters(Fact line, Map<String, String> types) {
    private static final String OF_TYPE = ": ";

    /** Parses a line such as {@code shop.Cart needs (userId: String, limit: int)}. */
    static ConstructorParameters of(Fact line) {
        var types = new LinkedHashMap<String, String>();
        for (var each : line.type().replaceAll("^\\(|\\)$", "").split(", ", -1)) {
            int end = each.indexOf(OF_TYPE);
            if (end > 0) {
                types.put(each.substring(0, end), each.substring(end + OF_TYPE.length()));
            }
        }
        return new ConstructorParameters(line, types);
    }

    /**
     * Returns the constructor that the runtime would call with these arguments, if any. Must agree with the runtime's
     * constructor selection.
     */
    Optional<ConstructorParameters> best(Collection<ConstructorParameters> constructors) {
        return constructors.stream()
                .filter(each -> each.isCallableWith(this))
                .max(Comparator.<ConstructorParameters>comparingLong(this::countUsedBy)
                        .thenComparingInt(each -> -each.types.size()));
    }

    private boolean isCallableWith(ConstructorParameters sent) {
        return types.entrySet().stream()
                .allMatch(each -> sent.types.containsKey(each.getKey())
                        || SchemaType.parse(each.getValue()).name().equals("Optional"));
    }

    private long countUsedBy(ConstructorParameters by) {
        return by.types.keySet().stream().filter(types::containsKey).count();
    }
}
