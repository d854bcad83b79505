package dev.casty.tests.guarantees.trace;

import dev.casty.tests.guarantees.program.Program;
import java.util.List;

/** The observations of a program's run, up to the given moment. */
public record Trace(Program program, List<Observation> observations, Moment end) {
    /** Returns the observations of one type, in the order in which they were recorded. */
    public <T extends Observation> List<T> all(Class<T> type) {
        return observations.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
