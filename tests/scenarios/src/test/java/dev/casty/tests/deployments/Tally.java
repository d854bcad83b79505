package dev.casty.tests.deployments;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings of a run, and how often the old release refused a write on PostgreSQL. */
final class Tally {
    final List<Finding> findings = new ArrayList<>();

    /** The sensitive strings that the dumps had before the erasures. */
    long secrets;

    private record Outcome(String change, List<Write> attempted, List<Write> refused) {}

    private final List<Outcome> outcomes = new ArrayList<>();
    private int onFiles;

    void add(Trial trial, Storage storage) {
        trial.oracle.finding().ifPresent(findings::add);
        if (storage instanceof Storage.Folder) {
            onFiles++;
        } else {
            outcomes.add(new Outcome(trial.releases.label(), trial.attempted, trial.refused));
        }
    }

    long acceptedWrites() {
        return outcomes.stream()
                .mapToLong(each -> each.attempted.size() - each.refused.size())
                .sum();
    }

    @Override
    public String toString() {
        var text = new StringBuilder(String.format(
                Locale.ROOT,
                "%d changes on PostgreSQL, %d of them also on files, %d sensitive strings, %d violations%n"
                        + "Refused and attempted writes of the old release:%n%-24s%14s",
                outcomes.size(),
                onFiles,
                secrets,
                findings.size(),
                "change",
                "actors"));
        Stream.of(Write.values()).forEach(each -> text.append(String.format("%13s", each)));
        outcomes.stream()
                .collect(Collectors.groupingBy(Outcome::change, TreeMap::new, Collectors.toList()))
                .forEach((change, group) -> row(change, group, text));
        row("all", outcomes, text);
        return text.append('\n').toString();
    }

    private static void row(String label, List<Outcome> group, StringBuilder text) {
        long refusing = group.stream().filter(each -> !each.refused.isEmpty()).count();
        text.append(String.format("%n%-24s%14s", label, refusing + "/" + group.size()));
        for (var write : Write.values()) {
            Predicate<Write> isIt = write::equals;
            text.append(String.format(
                    "%13s",
                    group.stream()
                                    .flatMap(each -> each.refused.stream())
                                    .filter(isIt)
                                    .count() + "/"
                            + group.stream()
                                    .flatMap(each -> each.attempted.stream())
                                    .filter(isIt)
                                    .count()));
        }
    }
}
