package dev.casty.runtime.storage.readmodel;

import dev.casty.spi.ViewType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One actor's row in a view.
 *
 * @param values the stored values of the columns, or null if the actor is not listed
 * @param isOmitted whether the row can't be computed, so that the view must report the actor as left out
 */
public record ViewRow(ViewType<?, ?> view, @Nullable List<@Nullable Object> values, boolean isOmitted) {
    private static final int VALUE_BYTES = 32;

    public ViewRow(ViewType<?, ?> view, @Nullable List<@Nullable Object> values) {
        this(view, values, false);
    }

    public static ViewRow omitted(ViewType<?, ?> view) {
        return new ViewRow(view, null, true);
    }

    /** Estimates the size in memory. */
    public long bytes() {
        long bytes = 0;
        if (values != null) {
            for (var each : values) {
                bytes += VALUE_BYTES + (each instanceof String text ? text.length() : 0);
            }
        }
        return bytes;
    }
}
