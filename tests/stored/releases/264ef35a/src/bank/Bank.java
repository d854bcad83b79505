package bank;

import dev.casty.ActorSystem;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The application's operations on wallets. */
public record Bank(ActorSystem system) {
    public WalletRef wallet(String name) {
        return WalletRef.of(system, name);
    }

    /**
     * Moves money in a transaction, and returns its replies. The credit comes first and in two parts, so that a refusal
     * has something to undo.
     */
    public String move(String id, String from, String to, long cents) {
        return system.transaction(wallet(from), wallet(to))
                .once(id)
                .call(tx -> wallet(to).within(tx).ask(new Wallet.Change(1))
                        + " " + wallet(to).within(tx).ask(new Wallet.Change(cents - 1))
                        + " " + wallet(from).within(tx).ask(new Wallet.Change(-cents)));
    }

    public String balances(String... names) {
        return Stream.of(names)
                .map(each -> "" + wallet(each).ask(new Wallet.Read()))
                .collect(Collectors.joining(" "));
    }

    /** Returns the balances in the view. A wallet without a row has its initial balance. */
    public String rows(String... names) {
        return Stream.of(names)
                .map(name -> WalletRef.view(system).name(name).stream()
                        .map(each -> "" + each.row().balance())
                        .findFirst()
                        .orElse("100"))
                .collect(Collectors.joining(" "));
    }
}
