package dev.casty.tests.guarantees.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.trace.Observation.DeadLetter;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Inspected;
import dev.casty.tests.guarantees.trace.Observation.Limited;
import dev.casty.tests.guarantees.trace.Observation.OpenCalls;
import dev.casty.tests.guarantees.trace.Observation.Parked;
import dev.casty.tests.guarantees.trace.Observation.RepairRequested;
import dev.casty.tests.guarantees.trace.Observation.Repaired;
import dev.casty.tests.guarantees.trace.Observation.Result;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairsTest {
    private final TraceBuilder trace = new TraceBuilder();

    @ParameterizedTest
    @CsvSource({"RESEND, false, RESEND_LOST", "RESEND, true,", "DROP, true, DROP_IGNORED", "DROP, false,"})
    void aDeadLetterDisappearsOnlyIfItIsDropped(Remedy remedy, boolean remains, Kind expected) {
        var sent = trace.request("a", 0, new Command.Deliver("b", List.of()));
        var delivery = trace.effect(sent, 0);
        trace.add(at -> new Limited(at, delivery.id(), 1));
        trace.add(at -> new Injected(at, Fault.CRASH));
        var id = trace.attempt(delivery, 0, Result.FAILED).deliveryId();
        trace.add(at -> new DeadLetter(at, "b", delivery.id()));
        repair(remedy, id);
        trace.settle();
        trace.read("a", sent.id());
        trace.read("b", 0);
        trace.add(at -> new Inspected(at, "a", Set.of(), remains ? List.of(new Parked(id, "b")) : List.of()));

        assertThat(trace.violations()).isEqualTo(Stream.ofNullable(expected).toList());
    }

    @ParameterizedTest
    @CsvSource({"FIRE, ring,", "FIRE, other, REMINDER_EARLY", "CANCEL, ring, CANCELED_REMINDER_FIRED"})
    void aReminderMayFireEarlyOnlyOnRequest(Remedy remedy, String name, Kind expected) {
        var set = trace.request("a", 0, new Command.Remind("ring", 5_000, false, List.of()));
        repair(remedy, name);
        trace.read("a", trace.handle(trace.effect(set, 0), set.id()));

        assertThat(trace.violations()).isEqualTo(Stream.ofNullable(expected).toList());
    }

    @ParameterizedTest
    @CsvSource({"b, 0,", "a, 0, RESULT_LOST", "b, 1000, RESULT_LOST"})
    void onlyDroppingTheReplyToACallWithoutADeadlineLeavesItOpen(String droppedAt, int millis, Kind expected) {
        var sent = trace.request("a", 0, new Command.Invoke("b", millis, true, List.of()));
        var call = trace.effect(sent, 0);
        var handled = trace.attempt(call, 0, Result.HANDLED);
        trace.add(at -> new RepairRequested(at, Remedy.DROP, droppedAt, handled.deliveryId()));
        trace.settle();
        trace.read("a", sent.id());
        trace.read("b", handled.id());
        trace.add(at -> new OpenCalls(at, "a", List.of(call.id())));

        assertThat(trace.violations()).isEqualTo(Stream.ofNullable(expected).toList());
    }

    private void repair(Remedy remedy, String target) {
        var request = trace.add(at -> new RepairRequested(at, remedy, "a", target));
        trace.add(at -> new Repaired(at, request));
    }
}
