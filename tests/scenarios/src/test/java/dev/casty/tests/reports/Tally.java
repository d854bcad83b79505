package dev.casty.tests.reports;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Counts what the runs have exercised and found. Thread-safe. */
final class Tally {
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    int of(String what) {
        return counts.getOrDefault(what, 0);
    }

    @Override
    public String toString() {
        return counts.entrySet().stream()
                .map(each -> "%7d %s\n".formatted(each.getValue(), each.getKey()))
                .collect(joining());
    }
}
