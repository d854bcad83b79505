package bank;

import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.tests.stored.reader.Sql;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;

/** Events that only the log has, a live reader's position in them, and a projection with a named partition key. */
final class StoredLog extends Contents {
    private final TillRef till;

    StoredLog(Store store) {
        super(store);
        till = TillRef.of(store.system(), "a");
    }

    private void sell(int number) throws Exception {
        answers(
                "sale " + number,
                number,
                () -> system.transaction(till)
                        .once("sale " + number)
                        .call(tx -> till.within(tx).ask(new Till.Sell(number))));
    }

    @Override
    void read() throws Exception {
        verify(13);
    }

    @Override
    void reread() throws Exception {
        verify(14);
    }

    private void verify(int last) throws Exception {
        system.projections().start(new SalesProjector(new Sales()));
        sell(last);
        var seen = new CopyOnWriteArrayList<Object>();
        till.events(new EventPosition(store.then().get("same-position")))
                .subscribe(new Flow.Subscriber<Emitted<Till.Sold>>() {
                    @Override
                    public void onSubscribe(Flow.Subscription subscription) {
                        subscription.request(Long.MAX_VALUE);
                    }

                    @Override
                    public void onNext(Emitted<Till.Sold> sale) {
                        seen.add(sale.event().number());
                    }

                    @Override
                    public void onError(Throwable failure) {
                        seen.add(failure);
                    }

                    @Override
                    public void onComplete() {}
                });
        soon("the events of a live reader", range(4, last), () -> seen);
        soon(
                "the history",
                range(1, last),
                () -> till.history().stream().map(each -> each.event().number()).toList());
        soon(
                "the projection",
                range(1, last),
                () -> new Sql(store.place())
                        .run("SELECT number FROM sale ORDER BY number").stream()
                                .map(Integer::valueOf)
                                .toList());
    }
}
