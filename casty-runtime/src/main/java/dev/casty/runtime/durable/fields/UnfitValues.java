package dev.casty.runtime.durable.fields;

import dev.casty.spi.ViewType;
import java.util.HashMap;
import java.util.Map;

/**
 * The reasons why a state has no row in its view. A change may keep those of the stored state, but must not add any.
 *
 * @param methodFails whether the {@code @View} method throws, so that the values are unknown
 * @param byColumn the values that their columns can't hold
 */
record UnfitValues(boolean methodFails, Map<Integer, Object> byColumn) {
    static final UnfitValues NONE = new UnfitValues(false, Map.of());

    static <A> UnfitValues of(ViewType<A, ?> view, A actor) {
        var unfit = new HashMap<Integer, Object>();
        try {
            var components = view.components(actor);
            for (int column = 0; components != null && column < components.length; column++) {
                var value = components[column];
                if (value != null && !view.columns().get(column).fits(value)) {
                    unfit.put(column, value);
                }
            }
        } catch (Throwable _) { // the view must not keep an actor from being activated
            return new UnfitValues(true, Map.of());
        }
        return unfit.isEmpty() ? NONE : new UnfitValues(false, unfit);
    }

    boolean isEmpty() {
        return !methodFails && byColumn.isEmpty();
    }

    boolean includes(UnfitValues later) {
        return methodFails || (!later.methodFails && byColumn.entrySet().containsAll(later.byColumn.entrySet()));
    }
}
