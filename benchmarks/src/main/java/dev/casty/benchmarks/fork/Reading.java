package dev.casty.benchmarks.fork;

/**
 * A measured value that a fork reports to its parent on standard output.
 *
 * @param name the name of the measurement, without spaces
 */
public record Reading(String name, double value) {
    /** The prefix of an output line that contains a reading. */
    static final String PREFIX = "RESULT ";

    /** Reports this reading to the parent JVM. */
    public void print() {
        System.out.println(PREFIX + name + " " + value);
    }

    /** Parses a line that {@link #print} has written. */
    static Reading parse(String line) {
        var nameAndValue = line.substring(PREFIX.length());
        int space = nameAndValue.indexOf(' ');
        return new Reading(nameAndValue.substring(0, space), Double.parseDouble(nameAndValue.substring(space + 1)));
    }
}
