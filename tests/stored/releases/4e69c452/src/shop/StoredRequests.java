package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.fails;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An actor with as many {@code once} ids as it may keep, ids in a tombstone, and sources with gaps and failures. */
final class StoredRequests extends Contents {
    private static final int WRITTEN = Wallet.IDS + 100;
    /** Ends before the next refused number, which would roll back the count that each receipt shows. */
    private static final int ADDED = 12;

    private static final int SOURCES = 30;

    StoredRequests(Store store) {
        super(store);
    }

    private WalletRef wallet(String name) {
        return WalletRef.of(system, name);
    }

    /** The order of the ids differs from that of their requests, and some have the maximum length. */
    private static String id(int number) {
        var id = Integer.toHexString(Integer.reverse(number)) + (number % 7 == 0 ? " a/b:'ü\uD83D\uDE00%\\" : "");
        return number % 250 == 0 ? (id + "x".repeat(256)).substring(0, 256) : id;
    }

    private CompletableFuture<Boolean> credit(String wallet, int number) {
        return wallet(wallet)
                .once(id(number))
                .askAsync(new Wallet.Credit(number))
                .toCompletableFuture()
                .handle((reply, failure) -> {
                    while (failure != null && !(failure instanceof IllegalArgumentException)) {
                        failure = failure.getCause();
                    }
                    return number % 100 == 13
                            ? failure != null && failure.getMessage().contains("unlucky")
                            : new Wallet.Receipt(number, number, id(number), Wallet.text(number)).equals(reply);
                });
    }

    private void add(String wallet, int first, int last) throws Exception {
        for (int number : range(first, last)) {
            soon(
                    "whether the new request " + number + " has the right reply",
                    true,
                    () -> credit(wallet, number).join());
        }
    }

    private void repeat(String wallet, int first, int last) throws Exception {
        for (int from = first; from <= last; from += 100) {
            var numbers = range(from, Math.min(last, from + 99));
            soon("repeated requests to wallet " + wallet + " with a wrong reply", List.of(), () -> {
                var replies = numbers.stream().map(each -> credit(wallet, each)).toList();
                return numbers.stream()
                        .filter(each -> !replies.get(each - numbers.getFirst()).join())
                        .toList();
            });
        }
    }

    private void hasHandled(String wallet, int count) throws Exception {
        soon(
                "the requests that wallet " + wallet + " has handled",
                count,
                () -> wallet(wallet).ask(new Wallet.Read()));
    }

    @Override
    void read() throws Exception {
        repeat("busy", WRITTEN - Wallet.IDS + 1, WRITTEN);
        hasHandled("busy", WRITTEN);
        add("busy", WRITTEN + 1, WRITTEN + ADDED);
        wallet("fed").once("ticks", 10).ask(new Wallet.Tick(false));
        verify();
    }

    /** The new ids may have displaced only the oldest ones. */
    @Override
    void reread() throws Exception {
        repeat("busy", WRITTEN + ADDED - Wallet.IDS + 1, WRITTEN + ADDED);
        repeat("idle", 1, 50);
        hasHandled("idle", 50);
        verify();
    }

    private void verify() throws Exception {
        fails(
                "an id with another message",
                RequestConflictException.class,
                () -> wallet("busy").once(id(1000)).ask(new Wallet.Credit(1)));
        hasHandled("busy", WRITTEN + ADDED);
        repeat("closed", 1, 50);
        hasHandled("closed", 0);
        equal("an equal decimal", 1, wallet("decimal").once("pay").ask(new Wallet.Pay(new BigDecimal("10.00"))));
        for (int source : range(1, SOURCES)) {
            equal(
                    "the latest number of a source",
                    source,
                    wallet("fed").once("source-" + source, source).ask(new Wallet.Pay(BigDecimal.ONE)));
        }
        wallet("fed").once("ticks", 3).ask(new Wallet.Tick(false));
        fails(
                "a number that failed",
                NoReplyException.class,
                () -> wallet("fed").once("ticks", 2).ask(new Wallet.Tick(false)));
        fails(
                "a number that never arrived",
                NoReplyException.class,
                () -> wallet("fed").once("ticks", 5).ask(new Wallet.Tick(false)));
        hasHandled("fed", SOURCES + 4);
    }
}
