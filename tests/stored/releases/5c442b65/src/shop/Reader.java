package shop;

import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;

/** Collects a wallet's events after a position. */
public final class Reader implements Flow.Subscriber<Emitted<Wallet.Event>> {
    private final List<Emitted<Wallet.Event>> events = new CopyOnWriteArrayList<>();
    private volatile String end = "";

    public static Reader of(WalletRef wallet, EventPosition after) {
        var reader = new Reader();
        wallet.events(after).subscribe(reader);
        return reader;
    }

    /** Returns the credited amounts, followed by how the stream has ended, if it has. */
    public String summary() {
        return events.stream()
                        .map(each -> each.event() instanceof Wallet.Credited event ? "" + event.cents() : "closed")
                        .toList()
                + end;
    }

    public List<String> positions() {
        return events.stream().map(each -> each.position().text()).toList();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Emitted<Wallet.Event> event) {
        events.add(event);
    }

    @Override
    public void onError(Throwable cause) {
        end = " " + cause.getClass().getSimpleName();
    }

    @Override
    public void onComplete() {
        end = " complete";
    }
}
