package bank;

import java.util.List;

/**
 * Request ids, stored refusals and the results of transactions. Each is repeated when running it again would give
 * another answer.
 */
final class StoredRequests extends Contents {
    private static final List<String> ODD_IDS = List.of("Zürich", "a\\u0041", "aA", "\uD83D\uDE00", "x".repeat(256));

    StoredRequests(Store store) {
        super(store);
    }

    private long change(String wallet, String id, long cents) {
        return bank.wallet(wallet).once(id).ask(new Wallet.Change(cents));
    }

    private void requests() throws Exception {
        for (int number : range(1, 30)) {
            answers("request " + number, 100L + number, () -> change("busy", "id " + number, 1));
        }
        for (var id : ODD_IDS) {
            answers("the id " + id, 101L + ODD_IDS.indexOf(id), () -> change("ödd/key", id, 1));
        }
        answers("a request to a deleted actor", 0L, () -> change("closed", "all", -100));
        answers("a refusal", "Declined 50", () -> change("poor", "much", -150));
        answers("a refusal's subclass", "Frozen 5", () -> change("thawed", "cold", 5));
        answers("a refusal by an actor without a state", "Declined 1", () -> change("unborn", "much", -101));
        answers(
                "a refusal in a source",
                "Declined 60",
                () -> bank.wallet("poor").once("source", 1).ask(new Wallet.Change(-160)));
        answers("a transaction", "101 130 70", () -> bank.move("paid", "payer", "payee", 30));
        answers("a refused transaction", "Declined 70", () -> bank.move("refused", "poor", "payee", 170));
        answers(
                "a transaction whose block refuses",
                "Declined 100",
                () -> system.transaction(bank.wallet("poor")).once("block").call(tx -> {
                    throw new Declined(bank.wallet("poor").within(tx).ask(new Wallet.Change(1)) - 1);
                }));
    }

    @Override
    void read() throws Exception {
        requests();
        answers("an id with another message", "conflict", () -> change("busy", "id 1", 2));
        answers("the id of a refusal with another message", "conflict", () -> change("unborn", "much", 1));
        answers("an id with another transaction", "conflict", () -> bank.move("paid", "payer", "payee", 31));
        answers("a new request", 131L, () -> change("busy", "new", 1));
        answers(
                "a transaction that the kill has interrupted",
                "101 110 90",
                () -> bank.move("open", "open_from", "open_to", 10));
        answers(
                "whether a repetition has revived the deleted actor",
                false,
                () -> WalletRef.find(system, "closed").isPresent());
        String[] names = {"busy", "ödd/key", "poor", "thawed", "payer", "payee", "open_from", "open_to"};
        answers("the balances", "131 105 1000 100 70 130 90 110", () -> bank.balances(names));
        answers("the view", "70 130 90 110", () -> bank.rows("payer", "payee", "open_from", "open_to"));
    }

    @Override
    void reread() throws Exception {
        read();
    }
}
