package dev.casty.tests.releases;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A value that a handler of a {@link Program} has seen, parsed from a line such as
 * {@code Ledger /ledger-4 Paid 11=11 12=12}. It mentions only ids, so it is the same in every release.
 *
 * @param values the value of each variable, by id
 */
record Sighting(String actor, String path, String type, Map<Integer, String> values) {
    static Sighting parse(String line) {
        var words = List.of(line.split(" ", -1));
        var values = new TreeMap<Integer, String>();
        for (var each : words.subList(3, words.size())) {
            int mark = each.indexOf('=');
            values.put(Integer.valueOf(each.substring(0, mark)), each.substring(mark + 1));
        }
        return new Sighting(words.get(0), words.get(1), words.get(2), values);
    }

    /** Returns which class saw which type. */
    String route() {
        return type + " to " + actor;
    }

    /** Returns which instance saw which type. */
    String destination() {
        return route() + " " + path;
    }
}
