package dev.casty.benchmarks.fork;

import java.util.List;

/**
 * A measured value that a fork reports to its parent on standard output.
 *
 * @param name the name of the measurement, without spaces
 */
public record Reading(String name, double value) {
    /** The prefix of an output line that contains a reading. */
    private static final String PREFIX = "RESULT ";

    /** Reports this reading to the parent JVM. */
    public void print() {
        System.out.println(PREFIX + name + " " + value);
    }

    /** Parses all readings in a fork's output. */
    static List<Reading> parseAll(String output) {
        return output.lines()
                .filter(line -> line.startsWith(PREFIX))
                .map(line -> line.substring(PREFIX.length()))
                .map(Reading::of)
                .toList();
    }

    private static Reading of(String nameAndValue) {
        int space = nameAndValue.indexOf(' ');
        return new Reading(nameAndValue.substring(0, space), Double.parseDouble(nameAndValue.substring(space + 1)));
    }
}
