package dev.casty.tests.guarantees.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.RetryLimit;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Ending;
import dev.casty.tests.guarantees.trace.Observation.EventRead;
import dev.casty.tests.guarantees.trace.Observation.Probing;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import dev.casty.tests.guarantees.trace.Observation.StreamEnded;
import dev.casty.tests.guarantees.trace.Observation.Subscribed;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that the oracle notices each way to break a stream. Attempts 1 and 2 emit one event each. */
class StreamsTest {
    private static final int READER = 3;

    private static Moment at(int id) {
        return new Moment(id, id, id);
    }

    private static EventRead read(int attempt, String position, long number) {
        return new EventRead(at(4), READER, attempt, 0, position, number);
    }

    private static List<Kind> violations(Observation... seen) {
        List<Command> emit = List.of(new Command.Emit());
        var all = new ArrayList<Observation>(List.of(
                new Attempt(at(1), "worker", 0, 0, emit, Result.HANDLED, ""),
                new Attempt(at(2), "worker", 1, 0, emit, Result.HANDLED, ""),
                new Subscribed(at(READER), "worker"),
                new Probing(at(5)),
                new Snapshot(at(6), "worker", 2, List.of(), true)));
        all.addAll(List.of(seen));
        var trace = new Trace(
                new Program(Storage.MEMORY, RetryLimit.NONE, 0, false, List.of(), List.of()), all, at(1_000_000));
        return new Streams(new History(trace))
                .check().stream().map(Violation::kind).toList();
    }

    @Test
    void aCompleteStreamIsAccepted() {
        assertThat(violations(read(1, "a", 1), read(2, "b", 2))).isEmpty();
    }

    @Test
    void gapsDuplicatesAndReusedPositionsAreReported() {
        assertThat(violations(read(2, "b", 1))).contains(Kind.EVENT_OUT_OF_ORDER);
        assertThat(violations(read(1, "a", 1), read(1, "a", 1), read(2, "b", 2)))
                .contains(Kind.EVENT_OUT_OF_ORDER);
        assertThat(violations(read(1, "a", 1), read(2, "a", 2))).containsExactly(Kind.POSITION_REUSED);
    }

    @Test
    void aStreamThatStopsEarlyIsReported() {
        assertThat(violations(read(1, "a", 1))).containsExactly(Kind.READER_STALLED);
        for (var how : List.of(Ending.COMPLETED, Ending.INVALID_POSITION)) {
            assertThat(violations(new StreamEnded(at(7), READER, how))).containsExactly(Kind.STREAM_ENDS_WRONGLY);
        }
    }
}
