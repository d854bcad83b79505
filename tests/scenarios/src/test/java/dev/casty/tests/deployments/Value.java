package dev.casty.tests.deployments;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A value in the oracle's model, which has the parts of both releases. Immutable. An edited value shares the children that
 * stay the same, as the objects of a handler would.
 *
 * @param text a number, a string, an enum constant, the name of a record, {@link #ELEMENTS} or {@link #ENTRIES}
 * @param children the parts by stored name, or the entries or elements by a unique key
 */
record Value(String text, Map<String, Value> children) {
    /** Null, zero or empty. */
    static final Value NONE = leaf("");

    static final String ELEMENTS = "[]";
    static final String ENTRIES = "{}";

    /** One piece of information in a value. Two values are the same if their facts are. */
    record Fact(List<String> path, String text) {
        boolean isWithin(Set<String> parts) {
            return path.stream().anyMatch(parts::contains);
        }

        @Override
        public String toString() {
            return String.join(".", path) + "=" + text;
        }
    }

    static Value leaf(String text) {
        return new Value(text, Map.of());
    }

    Value child(String name) {
        return children.getOrDefault(name, NONE);
    }

    Value with(String name, Value child) {
        var edited = new LinkedHashMap<>(children);
        edited.put(name, child);
        return new Value(text, edited);
    }

    Value without(String name) {
        var edited = new LinkedHashMap<>(children);
        edited.remove(name);
        return new Value(text, edited);
    }

    /** Sets the given parts to {@link #NONE}, at any depth. */
    Value cleared(Set<String> parts) {
        var result = this;
        for (var each : children.entrySet()) {
            var child = parts.contains(each.getKey()) ? NONE : each.getValue().cleared(parts);
            result = child.equals(each.getValue()) ? result : result.with(each.getKey(), child);
        }
        return result;
    }

    List<Fact> facts() {
        var facts = new ArrayList<Fact>();
        collect(List.of(), facts);
        return facts;
    }

    /** Returns the strings and other texts within the given parts. */
    Set<String> textsWithin(Set<String> parts) {
        return facts().stream()
                .filter(each -> each.isWithin(parts))
                .map(Fact::text)
                .collect(Collectors.toSet());
    }

    private void collect(List<String> path, List<Fact> facts) {
        if (!Set.of("", ELEMENTS, ENTRIES).contains(text)) {
            facts.add(new Fact(path, text));
        }
        int index = 0;
        for (var each : children.entrySet()) {
            var below = new ArrayList<>(path);
            below.add(text.equals(ELEMENTS) ? String.valueOf(index++) : each.getKey());
            each.getValue().collect(below, facts);
        }
    }
}
