package dev.casty.benchmarks.harness;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The names of parts, subjects and loads on the command line, such as {@code warm-up}. */
final class Ids {
    private Ids() {}

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the constants with these ids, all of them for {@code all}, or the defaults if there is no id. */
    static <E extends Enum<E>> List<E> select(List<String> ids, E[] constants, List<E> defaults) {
        if (ids.isEmpty()) {
            return defaults;
        }
        if (ids.equals(List.of("all"))) {
            return List.of(constants);
        }
        var known = Arrays.stream(constants).map(Ids::of).toList();
        if (!known.containsAll(ids)) {
            throw new IllegalArgumentException("%s must be among %s".formatted(ids, known));
        }
        return Arrays.stream(constants).filter(each -> ids.contains(of(each))).toList();
    }
}
