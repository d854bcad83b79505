package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.TypeShape.Constant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@code @View} method and its row.
 *
 * @param unaffectedBy the state versions whose migrations don't change the rows
 * @param row the row's class, or null if the method doesn't return a record or a Kotlin data class
 * @param isOptional whether the method wraps the row in an {@code Optional}
 * @param checksum covers the code that computes the row; empty if the source is unavailable
 */
public record ViewModel(
        Method method,
        int version,
        List<Integer> unaffectedBy,
        @Nullable ClassName row,
        Visibility rowVisibility,
        boolean isOptional,
        List<Column> columns,
        String checksum) {
    private static final Set<String> RANGED = Set.of(
            "java.lang.String", "java.lang.Integer", "java.lang.Long", "java.lang.Double", "java.math.BigDecimal");
    private static final Set<String> TEMPORAL = Set.of("java.time.Instant", "java.time.LocalDate");
    private static final Set<String> UNORDERED = Set.of("java.lang.Boolean", "java.util.UUID");

    /**
     * A component of the row.
     *
     * @param accessor the name of the method that returns it
     * @param constants its constants if it is an enum, and otherwise null
     */
    public record Column(
            String name,
            String stableName,
            String accessor,
            TypeName type,
            @Nullable List<Constant> constants,
            boolean isIndexed,
            boolean isSensitive,
            Origin origin) {
        public boolean isSupported() {
            return constants != null
                    || hasRanges()
                    || UNORDERED.contains(type.box().toString());
        }

        public boolean hasRanges() {
            return isTemporal() || RANGED.contains(type.box().toString());
        }

        public boolean isTemporal() {
            return TEMPORAL.contains(type.toString());
        }
    }
}
