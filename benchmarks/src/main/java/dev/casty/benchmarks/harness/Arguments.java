package dev.casty.benchmarks.harness;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words of a command line, by option. All methods throw {@link IllegalArgumentException} for invalid input. */
final class Arguments {
    private final Map<String, String> values = new HashMap<>();

    /** One argument may contain several options separated by spaces, because Maven passes them that way. */
    Arguments(Set<String> flags, Set<String> withValue, String... arguments) {
        var words = Arrays.stream(String.join(" ", arguments).split(" ", -1))
                .flatMap(word -> word.startsWith("--") ? Arrays.stream(word.split("=", 2)) : Stream.of(word))
                .filter(word -> !word.isEmpty())
                .iterator();
        while (words.hasNext()) {
            var option = words.next();
            if (flags.contains(option)) {
                values.put(option, "");
            } else if (!withValue.contains(option)) {
                throw new IllegalArgumentException(option + " is not an option");
            } else if (values.containsKey(option)) {
                throw new IllegalArgumentException(option + " must be given only once");
            } else if (words.hasNext()) {
                values.put(option, words.next());
            } else {
                throw new IllegalArgumentException(option + " needs a value");
            }
        }
    }

    boolean hasAny(String... options) {
        return Arrays.stream(options).anyMatch(values::containsKey);
    }

    Optional<String> value(String option) {
        return Optional.ofNullable(values.get(option));
    }

    int number(String option, int min, int byDefault) {
        return value(option).map(each -> parse(option, each, min)).orElse(byDefault);
    }

    /** Returns the numbers in an option's comma-separated list. */
    List<Integer> numbers(String option, int min, int byDefault) {
        return Arrays.stream(value(option).orElse(Integer.toString(byDefault)).split(",", -1))
                .map(each -> parse(option, each, min))
                .toList();
    }

    private static int parse(String option, String word, int min) {
        if (!word.matches("[0-9]+") || Integer.parseInt(word) < min) {
            throw new IllegalArgumentException(
                    "%s must be a number of at least %d, but was %s".formatted(option, min, word));
        }
        return Integer.parseInt(word);
    }

    /** Returns the constants in an option's comma-separated list, or all of them for {@code all}. */
    <E extends Enum<E>> List<E> selection(String option, E[] constants, List<E> defaults) {
        var value = values.get(option);
        if (value == null) {
            return defaults;
        }
        if (value.equals("all")) {
            return List.of(constants);
        }
        var ids = Set.copyOf(List.of(value.split(",", -1)));
        var selected =
                Arrays.stream(constants).filter(each -> ids.contains(id(each))).toList();
        if (selected.size() < ids.size()) {
            throw new IllegalArgumentException(
                    "%s must be among %s, but was %s".formatted(option, ids(constants), value));
        }
        return selected;
    }

    static String id(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String ids(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Arguments::id).collect(Collectors.joining(" "));
    }
}
