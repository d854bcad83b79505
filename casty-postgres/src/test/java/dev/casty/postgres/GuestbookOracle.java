package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Sends requests to one {@link Guestbook}, and checks each reply. It must contain every signature that any reply had
 * shown before the request began, and none twice. A request may fail, with or without an effect. Thread-safe.
 */
final class GuestbookOracle {
    private final int number;
    private final String description;
    private final AtomicInteger lastSignature = new AtomicInteger();
    private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();

    GuestbookOracle(int number, String description) {
        this.number = number;
        this.description = description;
    }

    String name() {
        return GuestbookDispatch.TYPE.key().name().number(number).build();
    }

    /** Signs once, and throws the failure of the request. */
    void sign(ActorSystem system) {
        check(system, book -> book.ask(new Guestbook.Sign(lastSignature.incrementAndGet())));
    }

    /** Reads once, and throws the failure of the request. */
    void read(ActorSystem system) {
        check(system, book -> book.ask(new Guestbook.Read()));
    }

    boolean isHostedBy(ActorSystem system) {
        return GuestbookRef.of(system, number).ask(new Guestbook.Host()).equals(system.name());
    }

    private void check(ActorSystem system, Function<GuestbookRef, List<Integer>> request) {
        var expected = Set.copyOf(confirmed);
        var reply = request.apply(GuestbookRef.of(system, number));
        assertThat(reply).as(description).containsAll(expected).doesNotHaveDuplicates();
        confirmed.addAll(reply);
    }

    @Override
    public String toString() {
        return description;
    }
}
