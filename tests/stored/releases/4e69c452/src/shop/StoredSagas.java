package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.fails;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;
import static dev.casty.tests.stored.reader.Check.that;

import dev.casty.saga.Abort;
import dev.casty.saga.Cancel;
import dev.casty.saga.GetResult;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaFailedException;
import dev.casty.saga.SagaStatus;
import java.util.List;
import java.util.stream.Stream;

/** Sagas at every kind of step, going forward and backward. */
final class StoredSagas extends Contents {
    /** A name | its script | where it is stored | its trail by then | what a reader adds to that | how it ends. */
    private static final List<Case> CASES = """
        retired-at   | hold:insurance            | RUNNING insurance | flight                | insurance car pay        | COMPLETED
        retired-past | approval                  | RUNNING approval  | flight insurance      | -insurance -flight       | UNDONE
        step         | hold:flight               | RUNNING flight    |                       | flight car pay           | COMPLETED
        early        | hold:flight approval      | RUNNING flight    |                       | flight ada car pay       | COMPLETED
        canceled     | hold:flight               | RUNNING flight    |                       | flight -flight           | UNDONE
        stuck        | fail:flight               | RUNNING flight    |                       | -flight                  | UNDONE
        optional     | seat fail:seat            | RUNNING seat      | flight                | car pay                  | COMPLETED
        waiting      | approval                  | RUNNING approval  | flight                | bob car pay              | COMPLETED
        expired      | offer                     | RUNNING offer     | flight                | -flight                  | UNDONE
        night        | night                     | RUNNING night     | flight                | car pay                  | COMPLETED
        season       | season                    | RUNNING season    | flight                | -flight                  | UNDONE
        fan-out      | rooms fan-out             | RUNNING rooms     | flight room           | room room car pay        | COMPLETED
        sold-out     | rooms fan-out sold-out    | RUNNING rooms     | flight no-room        | room room -rooms -flight | UNDONE
        timed-out    | fail:car                  | RUNNING car       | flight                | -car -flight             | UNDONE
        final        | hold:pay                  | RUNNING pay       | flight car            | pay                      | COMPLETED
        paid         | receipt                   | RUNNING receipt   | flight car pay        |                          | COMPLETED
        undoing      | refuse:pay hold:-flight   | UNDOING flight    | flight car -car       | -flight                  | UNDONE
        undo-call    | rooms slow-release refuse:pay | UNDOING rooms | flight room car -car  | -rooms -flight           | UNDONE
        completed    | rooms                     | COMPLETED         | flight room car pay   |                          | COMPLETED
        undone       | refuse:car                | UNDONE            | flight -flight        |                          | UNDONE
        """.lines()
            .map(each -> each.split(" *\\| *"))
            .map(row -> new Case(row[0], row[1], row[2], row[3], row[4], row[5]))
            .toList();

    /** These stay where they are until the reader does something. */
    private static final List<String> RESTING = List.of(
            "retired-past", "stuck", "waiting", "season", "fan-out", "paid", "undo-call", "completed", "undone");

    private record Case(String name, String script, String position, String before, String after, String end) {}

    StoredSagas(Store store) {
        super(store);
    }

    private TripRef trip(String name) {
        return TripRef.of(system, name);
    }

    private SagaStatus status(String name) throws Exception {
        return patiently(() -> trip(name).ask(new GetStatus()));
    }

    private static String describe(SagaStatus status) {
        return status.phase() + " " + status.step() + " " + status.completed() + " " + status.since();
    }

    private void isAt(String name, String position, String trail) throws Exception {
        soon("trip " + name, position + ": " + trail.strip(), () -> {
            var status = trip(name).ask(new GetStatus());
            return (status.phase() + " " + status.step()).strip() + ": "
                    + trip(name).ask(new Trip.Read());
        });
    }

    private static String[] heldSteps() {
        return CASES.stream()
                .filter(each -> each.script().contains("hold:"))
                .map(each -> "same-step-" + each.name())
                .toArray(String[]::new);
    }

    @Override
    void read() throws Exception {
        hasResumed(heldSteps());
        soon(
                "overdue timeouts and sleeps that have not ended",
                List.of(),
                () -> Stream.of("optional", "expired", "night", "timed-out")
                        .filter(each -> world.steps(each).isEmpty())
                        .toList());
        soon(
                "the sagas that wait for an approval",
                2L,
                () -> system.inspector().operations().sagas().join().groups().stream()
                        .filter(each -> each.step().equals("approval"))
                        .mapToLong(each -> each.count())
                        .sum());
        for (var name : RESTING) {
            equal("the status of trip " + name, store.then().get("same-status-" + name), describe(status(name)));
        }
        equal(
                "a repeated start",
                "approval",
                trip("waiting").once("same").ask(new Trip.Plan("approval")).step());
        fails(
                "a different start",
                IllegalStateException.class,
                () -> trip("waiting").once("other").ask(new Trip.Plan("night")));
        equal(
                "the stored reply to an early message",
                "flight",
                trip("early").once("approve").ask(new Trip.Approve("ada")).step());
        fails(
                "canceling past the point of no return",
                IllegalStateException.class,
                () -> trip("paid").once("cancel").ask(new Cancel("too late")));

        trip("retired-past").once("cancel").ask(new Cancel("changed plans"));
        trip("season").once("cancel").ask(new Cancel("changed plans"));
        trip("stuck").once("abort").ask(new Abort("hopeless"));
        trip("waiting").once("approve").ask(new Trip.Approve("bob"));
        trip("paid").once("sign").ask(new Trip.Sign());
        confirm("fan-out", 2);
        confirm("sold-out", 2);
        confirm("undo-call", -1);
        hasFacts("result-traveler");
        verify();
        for (var each : CASES) {
            var external = Stream.of(each.after().split(" "))
                    .filter(step -> step.matches("-?(flight|insurance|car|pay)"))
                    .toList();
            equal("the external work of trip " + each.name(), external, world.steps(each.name()));
        }
    }

    @Override
    void reread() throws Exception {
        verify();
        CASES.forEach(each -> equal("the external work of trip " + each.name(), List.of(), world.steps(each.name())));
    }

    private void verify() throws Exception {
        for (var each : CASES) {
            isAt(each.name(), each.end(), each.before() + " " + each.after());
        }
        equal(
                "a request that was waiting for the result",
                "flight bob car pay",
                trip("waiting").once("result").ask(new GetResult()));
        hasResults("traveler", 0, "flight bob car pay");
        soon(
                "the result of a completed saga",
                "flight room car pay",
                () -> trip("completed").ask(new GetResult()));
        fails(
                "the result of an undone saga",
                SagaFailedException.class,
                () -> trip("undone").once("result").ask(new GetResult()));
        that("the reason of a cancellation", status("canceled").reason().contains("changed plans"));
        that("the reason of a refused step", status("undoing").reason().contains("none left"));
        that("the reason of a refused call", status("sold-out").reason().contains("sold out"));
        hasBooked("fan-out", List.of(1, 2, 3));
        hasBooked("sold-out", List.of(-1, 1, 2, 3));
        hasBooked("undo-call", List.of(-1, 1));
    }
}
