package market;

import static dev.casty.tests.stored.reader.Check.fails;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import dev.casty.tests.stored.reader.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Writes the {@link Contents}, with a backup and an export of the files. Only the {@code Recorder} runs it. */
public final class Writer {
    private Writer() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("prepare", Writer::prepare, "write", Writer::write));
    }

    /** Starts the schedules, two years before the rest is written. */
    private static void prepare(StoredJournal journal) throws Exception {
        var market = Market.start(journal, new World(true));
        soon(
                "the schedules that have started",
                2,
                () -> market.system().inspector().schedules().size());
    }

    private static void write(StoredJournal journal) throws Exception {
        var market = Market.start(journal, new World(true));
        writeWallets(market, Market.defaults(journal));
        writeShipments(market);
        soon(
                "a schedule that catches up",
                List.of(2019),
                () -> ClosingRef.of(market.system()).years());
        soon(
                "a schedule that skips",
                List.of(2020),
                () -> GreetingRef.of(market.system()).years());
        market.world().await(Contents.pending(Market.defaults(journal)));

        writeFacts(journal, journal.name(), market.world());
        if (!journal.isDatabase()) {
            var name = journal.name().replace("killed", "backup");
            var parent = Path.of(journal.place()).getParent();
            Files.move(
                    market.system()
                            .inspector()
                            .operations()
                            .backUp(parent)
                            .join()
                            .directory(),
                    parent.resolve(name));
            writeFacts(journal, name, market.world());
        }
        if (!journal.isDatabase() && !journal.name().contains("cluster")) {
            Tool.run(
                    "export", journal.place(), market.wallet("saver").path(), journal.file(journal.name() + ".export"));
        }
    }

    private static void writeWallets(Market market, int defaults) throws Exception {
        var auditor = AuditorRef.of(market.system());
        auditor.wakeTomorrow();
        var saver = market.wallet("saver");
        fails("a refusal", Declined.class, () -> saver.once("too early").change(-101));
        for (int cents = 1; cents <= Market.DEPOSITS; cents++) {
            if (cents == 5) {
                soon("the subscriber's events", List.of("1", "2", "3", "4"), auditor::seen);
            }
            market.deposit(cents);
        }
        fails("a login", Declined.class, saver::logIn);

        market.wallet("planner").payTomorrow("tomorrow", 9);
        market.wallet("unlucky").pay("blocked", Wallet.UNLUCKY);
        market.wallet("unlucky").pay("blocked", 2);
        market.wallet("patient").pay("down", 7);
        if (defaults == 1) {
            market.deadLetterOf("patient");
        }
    }

    private static void writeShipments(Market market) throws Exception {
        for (var name : List.of("blocked", "confirmed", "canceled", "charged")) {
            market.shipment(name).ask(new Shipment.Order(""));
        }
        market.shipment("reserving").ask(new Shipment.Order("fail:reserve"));
        market.shipment("charging").ask(new Shipment.Order("fail:charge"));
        market.shipment("stuck").ask(new Shipment.Order("refuse:label"));
        market.shipment("undoing").ask(new Shipment.Order("refuse:charge fail:release"));
        for (var name : List.of("charging", "charged", "stuck", "undoing")) {
            market.shipment(name).ask(new Shipment.Confirm());
        }
        market.shipment("stuck").ask(new Shipment.Sign());
        Contents.awaitShipments(market);
    }

    private static void writeFacts(StoredJournal journal, String name, World world) throws Exception {
        Files.write(
                Path.of(journal.file(name + ".facts")),
                world.facts.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue())
                        .toList());
    }
}
