package bank;

import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.that;

import dev.casty.ActorSystem;
import dev.casty.saga.GetStatus;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The application's operations. */
public record Bank(ActorSystem system) {
    public WalletRef wallet(String name) {
        return WalletRef.of(system, name);
    }

    public EmployerRef employer(String name) {
        return EmployerRef.of(system, name);
    }

    public SaleRef sale(String name) {
        return SaleRef.of(system, name);
    }

    /** Moves money in a transaction, and returns both new balances. */
    public String move(String id, String from, String to, long cents) {
        return system.transaction(wallet(from), wallet(to))
                .once(id)
                .call(tx -> wallet(from).within(tx).ask(new Wallet.Change(-cents)) + " "
                        + wallet(to).within(tx).ask(new Wallet.Change(cents)));
    }

    public String balances(String... names) {
        return Stream.of(names)
                .map(each -> "" + wallet(each).ask(new Wallet.Read()))
                .collect(Collectors.joining(" "));
    }

    /** Returns where a sale stands, and the balances of its payers and its seller. */
    public String describeSale(String name) {
        var status = sale(name).ask(new GetStatus());
        var phase = status.hasEnded()
                ? status.phase().name()
                : status.needsOperator() ? "operator at " + status.step() : "running";
        return phase + " " + balances(name + "_first", name + "_second", name + "_seller");
    }

    public void editDepot(String name, int round) throws Exception {
        patiently(() -> {
            DepotRef.of(system, name).once("round " + round).ask(new Depot.Edit(round));
            return round;
        });
    }

    /** Compares a depot with a plain object that has had the same rounds. */
    public void checkDepot(String name, int round) throws Exception {
        var found = patiently(() -> DepotRef.of(system, name).ask(new Depot.Read()));
        Depot.after(round)
                .forEach((field, expected) -> that(
                        field + " of depot " + name + " after round " + round + " "
                                + difference(expected, found.get(field)),
                        expected.equals(found.get(field))));
    }

    private static String difference(List<String> expected, List<String> found) {
        int same = 0;
        while (same < Math.min(expected.size(), found.size())
                && expected.get(same).equals(found.get(same))) {
            same++;
        }
        return "from index " + same + ": expected "
                + expected.stream().skip(same).limit(2).toList() + ", found "
                + found.stream().skip(same).limit(2).toList();
    }
}
