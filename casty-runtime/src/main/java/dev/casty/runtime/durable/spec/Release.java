package dev.casty.runtime.durable.spec;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The classes and saga steps that a process announces to the other processes of its application. Immutable.
 *
 * <p>Each of the {@linkplain TypeIndex#identifyingClasses identifying classes} has a line with its name, and each step
 * has one such as {@code @step debit shop.Transfer}. Older versions take that for a class that they lack.
 */
public final class Release {
    private static final String STEP = "@step";
    private static final String RETIRED = "@retired";

    private record Step(String name, boolean isRetired) {}

    private final List<String> lines;
    private final Set<String> classes = new HashSet<>();
    private final Map<String, List<Step>> steps = new HashMap<>();

    private Release(List<String> lines) {
        this.lines = List.copyOf(lines);
        for (var line : lines) {
            var words = line.split(" ", 3);
            if (words.length == 3 && (words[0].equals(STEP) || words[0].equals(RETIRED))) {
                var step = new Step(URLDecoder.decode(words[1], StandardCharsets.UTF_8), words[0].equals(RETIRED));
                steps.computeIfAbsent(words[2], any -> new ArrayList<>()).add(step);
            } else {
                classes.add(line);
            }
        }
    }

    public static Release of(TypeIndex types) {
        var lines = new ArrayList<String>();
        var names = types.identifyingClasses();
        var all = types.all();
        for (var name : names) {
            var type = Objects.requireNonNull(all.get(name), name);
            lines.add(printable(name));
            for (var step : type.sagaSteps()) {
                var kind = type.retiredSagaSteps().contains(step) ? RETIRED : STEP;
                lines.add(kind + " " + URLEncoder.encode(step, StandardCharsets.UTF_8) + " " + printable(name));
            }
        }
        return new Release(lines);
    }

    /** Reads the {@link #lines} of another process. */
    public static Release parse(List<String> lines) {
        return new Release(lines);
    }

    /** Returns printable ASCII, which a database in any encoding can store. */
    public List<String> lines() {
        return lines;
    }

    /** Whether this is one of the identifying classes. */
    public boolean has(String stableName) {
        return classes.contains(printable(stableName));
    }

    /**
     * Whether the other release runs a step of a saga that this one doesn't know. The result is false if either announces
     * no steps for the class. It is also false if each lacks a step of the other, because one may be the other renamed.
     */
    public boolean lacksStepsOf(Release other, String stableName) {
        var own = stepsOf(stableName);
        var theirs = other.stepsOf(stableName);
        return !own.isEmpty() && !covers(own, theirs) && covers(theirs, own);
    }

    private static boolean covers(List<Step> known, List<Step> required) {
        return required.stream().allMatch(each -> each.isRetired() || contains(known, each.name()));
    }

    private static boolean contains(List<Step> steps, String name) {
        return steps.stream().anyMatch(each -> each.name().equals(name));
    }

    private List<Step> stepsOf(String stableName) {
        return steps.getOrDefault(printable(stableName), List.of());
    }

    private static String printable(String name) {
        return name.replaceAll("\\P{Print}", "?");
    }
}
