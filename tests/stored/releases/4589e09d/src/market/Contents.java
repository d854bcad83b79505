package market;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.fails;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.RequestConflictException;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.RepairAction;
import dev.casty.saga.Cancel;
import dev.casty.saga.GetResult;
import dev.casty.saga.Resolve;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The expected contents of each journal, and how its pending work must end. Every stored deadline is in 2020 or after
 * 2189.
 *
 * @param then the ids that the writer's handlers saw
 * @param defaults the version of the defaults with which the writer was compiled
 */
record Contents(Market market, Map<String, String> then, int defaults) {
    /** More attempts than version 1 allows a delivery to a wallet. */
    private static final int ATTEMPTS = 5;

    /** A name | its position in the data | the external steps that are left | how it ends. */
    private static final List<String[]> SHIPMENTS =
            """
            blocked   | RUNNING debit        | reserve charge label | COMPLETED
            reserving | RUNNING reserve      | reserve charge label | COMPLETED
            confirmed | RUNNING confirmation | charge label         | COMPLETED
            canceled  | RUNNING confirmation | release              | UNDONE
            charging  | RUNNING charge       | charge label         | COMPLETED
            charged   | RUNNING receipt      | label                | COMPLETED
            stuck     | operator label       | label                | COMPLETED
            undoing   | UNDOING reserve      | release              | UNDONE
            """.lines().map(each -> each.split(" *\\| *")).toList();

    /** Waits until the writer has brought each shipment to its position. */
    static void awaitShipments(Market market) throws Exception {
        for (var each : SHIPMENTS) {
            market.shipmentIs(each[0], each[1]);
        }
    }

    /**
     * Returns the work that is pending in the data. Version 1 has given up the delivery to the wallet that was down.
     */
    static String[] pending(int defaults) {
        return Stream.of(
                        "delivery-down",
                        "delivery-blocked",
                        "delivery-blocked_buyer",
                        "event",
                        "run",
                        "step-reserving",
                        "step-charging",
                        "step-undoing")
                .filter(each -> defaults > 1 || !each.equals("delivery-down"))
                .toArray(String[]::new);
    }

    void read() throws Exception {
        // Pending work resumes although nothing addresses its actors, and with the ids that it had.
        var world = market.world();
        world.await(pending(defaults));
        world.await("credited-tomorrow");
        Stream.of(pending(defaults)).forEach(each -> equal(each, then.get(each), world.facts.get(each)));

        readRequests();
        readLimitedAttempts();
        for (var each : SHIPMENTS) {
            if (List.of("confirmed", "canceled", "charged", "stuck").contains(each[0])) {
                market.shipmentIs(each[0], each[1]);
            }
        }
        world.isRepaired = true;
        if (defaults == 1) {
            resend("patient");
            resend("unlucky");
            world.await("delivery-down");
            equal("the id of a resent dead letter", then.get("delivery-down"), world.facts.get("delivery-down"));
        }
        finishShipments();
        equal("the reply to a new deposit", 331L, market.deposit(Market.DEPOSITS + 1));
        verify();
        for (var each : SHIPMENTS) {
            equal("the external steps of shipment " + each[0], List.of(each[2].split(" ")), world.steps(each[0]));
        }
    }

    /** Runs in a second process, which must find the results of the first one and no work that is left. */
    void reread() throws Exception {
        readRequests();
        verify();
        SHIPMENTS.forEach(each -> equal(
                "the external steps of shipment " + each[0],
                List.of(),
                market.world().steps(each[0])));
    }

    /** Checks the wallet {@code saver}, which is also the exported state. */
    void readRequests() throws Exception {
        for (int cents = 1; cents <= Market.DEPOSITS; cents++) {
            equal("the reply to deposit " + cents, 100L + cents * (cents + 1) / 2, market.deposit(cents));
        }
        var saver = market.wallet("saver");
        fails(
                "an id with another argument",
                RequestConflictException.class,
                () -> saver.once("deposit 1").change(2));
        fails(
                "a stored refusal",
                Declined.class,
                "no funds",
                () -> saver.once("too early").change(-101));
        equal(
                "a change before ctx.refuse, which only version 1 kept",
                defaults == 1 ? 1 : 0,
                patiently(saver::failedLogins));
    }

    /**
     * A delivery keeps the terms with which it was stored. With version 1's limit, it ends as a dead letter and lets
     * the next one pass.
     */
    private void readLimitedAttempts() throws Exception {
        if (defaults == 1) {
            equal(
                    "the dead letter's id",
                    then.get("delivery-blocked"),
                    market.deadLetterOf("unlucky").id());
            market.hasStatement("blocked", "102 after [2]");
        } else {
            soon(
                    "whether the delivery is still retried",
                    true,
                    () -> market.world().unluckyAttempts.get() >= ATTEMPTS);
            market.hasStatement("blocked", "100 after []");
        }
    }

    private void resend(String wallet) throws Exception {
        var filter = EffectFilter.only(market.deadLetterOf(wallet));
        soon(
                "the problems of resending",
                List.of(),
                () -> market.system()
                        .inspector()
                        .operations()
                        .repair(RepairAction.RESEND, filter)
                        .join()
                        .problems());
    }

    private void finishShipments() throws Exception {
        fails(
                "canceling past the point of no return",
                IllegalStateException.class,
                () -> market.shipment("charged").once("cancel").ask(new Cancel("too late")));
        patiently(() -> market.shipment("canceled").once("cancel").ask(new Cancel("changed plans")));
        patiently(() -> market.shipment("stuck").once("retry").ask(Resolve.retry("label")));
        for (var name : List.of("blocked", "reserving", "confirmed")) {
            patiently(() -> market.shipment(name).once("confirm").ask(new Shipment.Confirm()));
        }
        for (var name : List.of("blocked", "reserving", "confirmed", "charging", "charged")) {
            patiently(() -> market.shipment(name).once("sign").ask(new Shipment.Sign()));
        }
    }

    private void verify() throws Exception {
        for (var each : SHIPMENTS) {
            market.shipmentIs(each[0], each[3]);
            market.hasStatement(
                    each[0] + "_buyer", each[3].equals("UNDONE") ? "100 after [-30, 30]" : "70 after [-30]");
        }
        equal(
                "the result of a saga",
                30L,
                patiently(() -> market.shipment("charged").ask(new GetResult())));
        fails(
                "the refusal of a step",
                Declined.class,
                "no charge",
                () -> market.shipment("undoing").once("result").ask(new GetResult()));

        market.hasStatement("patient", "93 after [-7]");
        market.hasStatement("down", "107 after [7]");
        market.hasStatement("unlucky", "85 after [-13, -2]");
        market.hasStatement("blocked", defaults == 1 ? "115 after [2, 13]" : "115 after [13, 2]");
        market.hasStatement("planner", "91 after [-9]");
        market.hasStatement("tomorrow", "109 after [9]");

        var deposits = IntStream.rangeClosed(1, Market.DEPOSITS + 1)
                .mapToObj(String::valueOf)
                .toList();
        market.hasStatement("saver", "331 after " + deposits);
        soon(
                "the subscriber's events",
                deposits,
                () -> AuditorRef.of(market.system()).seen());

        soon(
                "whether a schedule has caught up on every year",
                true,
                () -> ClosingRef.of(market.system())
                        .years()
                        .equals(IntStream.rangeClosed(2019, thisYear()).boxed().toList()));
        soon("whether a schedule has skipped to the latest year", true, () -> {
            var years = GreetingRef.of(market.system()).years();
            return years.getFirst() == 2020 && years.getLast() == thisYear() && !years.contains(2021);
        });
    }

    private static int thisYear() {
        return Year.now(ZoneOffset.UTC).getValue();
    }
}
