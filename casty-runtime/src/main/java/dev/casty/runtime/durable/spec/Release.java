package dev.casty.runtime.durable.spec;

import dev.casty.runtime.actor.host.OtherRelease;
import dev.casty.spi.ActorType;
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
 * has one such as {@code @step debit shop.Transfer}.
 */
public final class Release implements OtherRelease {

    private static final String STEP = "@step";
    private static final String RETIRED = "@retired";

    /** A step, with its name in URL encoding. */
    private record Step(String name, boolean isRetired) {}

    private final List<String> lines;
    private final Set<String> classes = new HashSet<>();
    private final Map<String, List<Step>> steps = new HashMap<>();

    private Release(List<String> lines) {
        this.lines = List.copyOf(lines);
        for (var line : lines) {
            var words = line.split(" ", 3);
            if (words.length == 3 && (words[0].equals(STEP) || words[0].equals(RETIRED))) {
                var step = new Step(words[1], words[0].equals(RETIRED));
                steps.computeIfAbsent(words[2], _ -> new ArrayList<>()).add(step);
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
            for (var step : stepsOf(type)) {
                lines.add(String.join(" ", step.isRetired() ? RETIRED : STEP, step.name(), printable(name)));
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
        return isBehind(stepsOf(stableName), other.stepsOf(stableName));
    }

    @Override
    public boolean addsStepAfter(String passed, ActorType<?, ?> saga) {
        var theirs = stepsOf(saga);
        var own = stepsOf(saga.stableName());
        int next = own.stream().map(Step::name).toList().indexOf(encode(passed)) + 1;
        return (next > 0 || passed.isEmpty())
                && own.stream()
                        .skip(next)
                        .takeWhile(each -> !contains(theirs, each.name()))
                        .anyMatch(each -> !each.isRetired())
                && isBehind(theirs, own);
    }

    private static boolean isBehind(List<Step> fewer, List<Step> more) {
        return !fewer.isEmpty() && !covers(fewer, more) && covers(more, fewer);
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

    private static List<Step> stepsOf(ActorType<?, ?> type) {
        return type.sagaSteps().stream()
                .map(each -> new Step(encode(each), type.retiredSagaSteps().contains(each)))
                .toList();
    }

    private static String encode(String step) {
        return URLEncoder.encode(step, StandardCharsets.UTF_8);
    }

    private static String printable(String name) {
        return name.replaceAll("\\P{Print}", "?");
    }
}
