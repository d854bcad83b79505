package market;

import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.ActorSystem;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.saga.GetStatus;
import dev.casty.tests.stored.reader.Nodes;
import dev.casty.tests.stored.reader.StoredJournal;
import java.util.List;

/** The running application, as the writer and the reader use it. */
record Market(ActorSystem system, World world) {
    /** The wallet {@code saver} gets the deposits of 1 to this many cents. */
    static final int DEPOSITS = 20;

    /** Returns the version of the defaults with which the writer of a journal was compiled. */
    static int defaults(StoredJournal journal) {
        return Integer.parseInt(journal.name().split("-")[1]);
    }

    static Nodes nodes(StoredJournal journal, World world) {
        int firstPort = 27701 + 10 * defaults(journal) + (journal.name().endsWith("backup") ? 3 : 0);
        return journal.nodes(firstPort, 3, node -> node.provide(World.class, world));
    }

    static Market start(StoredJournal journal, World world) throws Exception {
        var system = journal.name().contains("cluster")
                ? nodes(journal, world).startAll().getFirst()
                : journal.process().provide(World.class, world).build();
        return new Market(system, world);
    }

    WalletRef wallet(String name) {
        return WalletRef.of(system, name);
    }

    ShipmentRef shipment(String name) {
        return ShipmentRef.of(system, name);
    }

    long deposit(int cents) throws Exception {
        return patiently(() -> wallet("saver").once("deposit " + cents).change(cents));
    }

    void hasStatement(String wallet, String expected) throws Exception {
        soon("wallet " + wallet, expected, () -> wallet(wallet).statement());
    }

    /** Takes the phase and the step, such as {@code RUNNING receipt}, or {@code operator} in place of the phase. */
    void shipmentIs(String name, String expected) throws Exception {
        soon("shipment " + name, expected, () -> {
            var status = shipment(name).ask(new GetStatus());
            return ((status.needsOperator() ? "operator" : status.phase()) + " " + status.step()).strip();
        });
    }

    /** Waits until the wallet has exactly one dead letter, and returns it. */
    EffectReport deadLetterOf(String wallet) throws Exception {
        var filter = EffectFilter.all()
                .withStatus(EffectReport.Status.DEAD_LETTER)
                .ofActor(wallet(wallet).path());
        soon("the dead letters of wallet " + wallet, 1, () -> effects(filter).size());
        return patiently(() -> effects(filter).getFirst());
    }

    List<EffectReport> effects(EffectFilter filter) {
        return system.inspector().operations().effects(filter, "", 100).join().effects();
    }
}
