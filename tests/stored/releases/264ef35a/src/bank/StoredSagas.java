package bank;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;
import static dev.casty.tests.stored.reader.Check.that;

import dev.casty.saga.*;
import java.util.List;

/** Sagas with each kind of obligation. Each must end with all of its effects or with none. */
final class StoredSagas extends Contents {
    private static final List<String> PURCHASES = List.of("before", "after", "paid");

    StoredSagas(Store store) {
        super(store);
    }

    private TransferRef transfer(String name) {
        return TransferRef.of(system, name);
    }

    private static String payee(String name) {
        return name + (name.equals("calling") ? "_down" : "_to");
    }

    private void start(String name, long cents, boolean needsApproval) throws Exception {
        patiently(() -> transfer(name).ask(new Transfer.Order(payee(name), cents, needsApproval)));
    }

    private void transferIs(String name, String expected) throws Exception {
        soon("transfer " + name, expected, () -> describe(transfer(name).ask(new GetStatus())));
    }

    private void tripIs(String name, String expected) throws Exception {
        soon("trip " + name, expected, () -> describe(TripRef.of(system, name).ask(new GetStatus())));
    }

    private void purchaseIs(String name, String expected, String balances) throws Exception {
        soon(
                "purchase " + name,
                expected,
                () -> describe(PurchaseRef.of(system, name).ask(new GetStatus())));
        hasBalances(balances, name + "_buyer", name + "_seller");
    }

    /** A start is refused until the previous run has been deleted. */
    private void errand(String key, String run, boolean holds) throws Exception {
        patiently(() -> ErrandRef.of(system, key).ask(new Errand.Go(run, holds)));
        hasFacts("same-run-" + run);
    }

    @Override
    void read() throws Exception {
        hasResumed("same-step-uncertain", "same-step-doubtful", "same-step-undoing", "same-run-running-2");
        hasFacts("reached-calling_down");
        patiently(() -> transfer("approved").once("approve").ask(new Transfer.Approve()));
        patiently(() -> transfer("canceled").once("cancel").ask(new Cancel("no")));
        start("early", 10, true);
        resolve("unrefunded", "_from", Resolve.retry("debit"));
        resolve("split", "_second", Resolve.retry("credit"));
        resolve("mixed", "_first", Resolve.retry("credit"));
        resolve("half", "_down", Resolve.retry("credit"));
        resolve("retried", "_fee", Resolve.retry("fee"));
        resolve("skipped", "_fee", Resolve.skip("fee"));
        patiently(() -> bank.wallet("skipped_fee").once("by hand").ask(new Wallet.Change(1)));

        // An earlier attempt may have paid, so the refusal proves nothing.
        tripIs("doubtful", "operator at pay");
        equal("the steps that are undone past the point of no return", List.of(), world.list("doubtful"));
        patiently(() -> TripRef.of(system, "doubtful").once("undo").ask(Resolve.undo("pay")));
        for (var name : List.of("uncertain", "doubtful", "undoing")) {
            soon("the steps of trip " + name, List.of("-hotel", "-flight"), () -> world.list(name));
        }
        for (var name : PURCHASES) {
            purchaseIs(name, "at receipt", "70 130");
            patiently(() -> PurchaseRef.of(system, name).once("cancel").ask(new Cancel("no")));
        }
        errand("ended", "ended-3", false);
        that(
                "a new run has the step id of an earlier one",
                !store.then().containsValue(world.facts.get("same-run-ended-3")));
        reread();
    }

    private void resolve(String name, String wallet, Resolve decision) throws Exception {
        transferIs(name, "operator at " + decision.step());
        freeze(name + wallet, false);
        patiently(() -> transfer(name).once("resolve").ask(decision));
    }

    @Override
    void reread() throws Exception {
        for (var name : List.of("approved", "retried", "skipped", "calling", "early")) {
            transferIs(name, "COMPLETED");
            hasBalances("89 110 101", name + "_from", payee(name), name + "_fee");
        }
        // Of two credits, one was done or refused when the process was killed. A retry repeats only the refused one.
        for (var name : List.of("split", "mixed", "half")) {
            transferIs(name, "COMPLETED");
            hasBalances(
                    "89 105 105 101",
                    name + "_from",
                    name + "_first",
                    name + (name.equals("split") ? "_second" : "_down"),
                    name + "_fee");
        }
        for (var name : List.of("canceled", "unrefunded", "refused", "withdrawing")) {
            transferIs(name, "UNDONE");
            hasBalances("100 100 100", name + "_from", payee(name), name + "_fee");
        }
        for (var name : List.of("uncertain", "doubtful", "undoing")) {
            tripIs(name, "UNDONE");
        }
        for (var name : PURCHASES) {
            purchaseIs(name, "UNDONE", "100 100");
        }
        answers(
                "the refusal of a call",
                "Declined 101",
                () -> transfer("refused").ask(new GetResult()));
        answers(
                "the refusal of a step",
                "Declined 7",
                () -> TripRef.of(system, "undoing").ask(new GetResult()));
    }
}
