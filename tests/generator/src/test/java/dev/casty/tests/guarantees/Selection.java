package dev.casty.tests.guarantees;

import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Feature;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The features and faults that generated programs may use, and the kinds of violation that are reported.
 *
 * @param required the features that every program uses, which must be among {@link Feature#ADDED}
 */
public record Selection(Set<Feature> features, Set<Fault> faults, Set<Kind> kinds, Set<Feature> required) {
    public static final Selection ALL =
            new Selection(EnumSet.allOf(Feature.class), EnumSet.allOf(Fault.class), EnumSet.allOf(Kind.class));

    public Selection {
        features = Set.copyOf(features);
        faults = Set.copyOf(faults);
        kinds = Set.copyOf(kinds);
        required = Set.copyOf(required);
    }

    public Selection(Set<Feature> features, Set<Fault> faults, Set<Kind> kinds) {
        this(features, faults, kinds, Set.of());
    }

    /** Keeps only the kinds of violation that belong to the given rules. */
    public Selection rules(Set<Integer> rules) {
        var kept = kinds.stream().filter(each -> rules.contains(each.rule())).collect(Collectors.toSet());
        return new Selection(features, faults, kept, required);
    }

    /** Ignores the given kinds of violation, and doesn't spend time on waiting for them. */
    public Selection ignoring(Set<Kind> ignored) {
        var kept = kinds.stream().filter(each -> !ignored.contains(each)).collect(Collectors.toSet());
        return new Selection(features, faults, kept, required);
    }
}
