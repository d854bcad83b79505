package shop;

import static dev.casty.tests.stored.reader.Check.soon;
import static shop.Clerk.How.*;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import java.util.List;
import java.util.Optional;

/**
 * Waiting calls, the new kinds of deliveries, and open channels whose last confirmation is lost. The senders of those
 * repeat a message that has been handled, so a receiver that has lost its marks handles it twice.
 */
final class StoredChannels extends Contents {
    private static final int SENDERS = 20;
    private static final int CALLERS = 10;
    private static final EffectFilter DEAD = EffectFilter.all().withStatus(EffectReport.Status.DEAD_LETTER);

    StoredChannels(Store store) {
        super(store);
    }

    private void hasPosted(String ledger, List<Integer> numbers) throws Exception {
        soon(
                "ledger " + ledger,
                numbers,
                () -> LedgerRef.of(system, ledger).ask(new Ledger.Read()).stream()
                        .sorted()
                        .toList());
    }

    /** Has every sender deliver one more number, and returns the numbers of all rounds so far. */
    private List<Integer> post(int round) {
        range(1, SENDERS).forEach(each -> send("sender-" + each, POST, "hub", round * 100 + each));
        return range(0, round).stream()
                .flatMap(each -> range(each * 100 + 1, each * 100 + SENDERS).stream())
                .toList();
    }

    private void hasDeadLetter() throws Exception {
        soon(
                "the dead letters",
                List.of(clerk("careful").path()),
                () -> system.inspector().operations().effects(DEAD, "", 10).join().effects().stream()
                        .map(EffectReport::actor)
                        .toList());
    }

    private List<String> resend() {
        return system.inspector()
                .operations()
                .repair(RepairAction.RESEND, DEAD)
                .join()
                .problems();
    }

    @Override
    void read() throws Exception {
        hasResumed("same-refund", "same-account-event", "same-wallet-event");
        hasFacts("result-patient", "result-counter", "result-caller-1");
        hasPosted("hub", post(2));
        send("last", POST, "closed", 1);
        hasResults("caller-" + CALLERS, 1);
        answer(range(2, CALLERS / 2));

        // In a cluster, the resent message keeps failing for a while before it is a dead letter again.
        hasDeadLetter();
        soon("the problems of resending", List.of(), this::resend);
        soon(
                "whether it has failed again",
                true,
                () -> system
                        .inspector()
                        .operations()
                        .effects(EffectFilter.all().ofActor(clerk("careful").path()), "", 10)
                        .join()
                        .effects()
                        .stream()
                        .anyMatch(each -> each.status() != EffectReport.Status.PENDING));
        soon("the receiver of a resent deliverToExisting", Optional.empty(), () -> LedgerRef.find(system, "missing"));
        verify();
    }

    @Override
    void reread() throws Exception {
        hasPosted("hub", post(3));
        answer(range(CALLERS / 2 + 1, CALLERS));
        LedgerRef.of(system, "missing").once("create").ask(new Ledger.Post(2));
        soon("the receiver of a deliverToExisting, once it exists", List.of(2, 1), () -> {
            resend();
            return LedgerRef.of(system, "missing").ask(new Ledger.Read());
        });
        verify();
    }

    /** A deferred reply must reach a caller that nothing else addresses. */
    private void answer(List<Integer> numbers) throws Exception {
        numbers.forEach(each -> confirm("open", each));
        for (int number : numbers) {
            hasFacts("result-caller-" + number);
            hasResults("caller-" + number, 0, "ticket " + number);
        }
    }

    private void verify() throws Exception {
        hasPosted("closed", List.of(1));
        hasResults("counter", 0, "1");
        hasPosted("counted", List.of(100));
        hasResults("caller-1", 0, "ticket 1");
        hasBooked("open", range(1, CALLERS));
        hasResults("patient", 0, "ticket 1");
        hasBooked("down", List.of(1));
        soon(
                "a compensation, and the delivery behind it",
                List.of(2, 1),
                () -> LedgerRef.of(system, "refunds").ask(new Ledger.Read()));
        soon(
                "the follower of two classes",
                List.of("Announced[number=1]", "Counted[handled=1]"),
                () -> WatcherRef.of(system).ask(new Watcher.Read()));
    }
}
