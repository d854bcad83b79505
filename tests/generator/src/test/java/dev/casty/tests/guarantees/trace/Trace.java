package dev.casty.tests.guarantees.trace;

import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import java.util.List;
import java.util.stream.Stream;

/** The observations of a program's run, up to the given moment. */
public record Trace(Program program, List<Observation> observations, Moment end) {
    /** Returns the observations of one type, in the order in which they were recorded. */
    public <T extends Observation> List<T> all(Class<T> type) {
        return observations.stream().filter(type::isInstance).map(type::cast).toList();
    }

    public boolean has(Fault fault) {
        return all(Injected.class).stream().anyMatch(each -> each.fault() == fault);
    }

    /** Whether the run had no fault, no deployment and no memory budget. */
    public boolean isUndisturbed() {
        return program.storage() != Storage.HANDOVER
                && all(Injected.class).isEmpty()
                && program.actions().stream().noneMatch(Action.Budget.class::isInstance);
    }

    /** Returns a trace with further observations, and the same end. */
    public Trace with(List<Observation> more) {
        return new Trace(
                program, Stream.concat(observations.stream(), more.stream()).toList(), end);
    }
}
