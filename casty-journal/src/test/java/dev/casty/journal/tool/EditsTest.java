package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests collections that the journal stores as edits. */
class EditsTest {
    @TempDir
    Path directory;

    /** Runs each edit in its own handler, and then runs {@code show}. */
    @SafeVarargs
    private Run shownAfter(Consumer<Basket>... edits) {
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(Shop.journal(directory))
                .build()) {
            BasketRef basket = system.actor("basket", BasketRef.spec());
            for (var each : edits) {
                basket.ask(new Basket.Edit(each));
            }
        }
        return Run.of(directory, "show", directory.toString(), "/basket");
    }

    private static void fill(Basket basket) {
        basket.lines.put("teapot", 1);
        basket.lines.put("sieve", 1);
        basket.notes.addAll(List.of("a gift", "fragile"));
        basket.coupons.addAll(List.of(1, 2, 3));
        basket.parcels.addAll(List.of("small", "large"));
    }

    @Test
    void showAppliesTheEdits() {
        shownAfter(
                        EditsTest::fill,
                        basket -> {
                            basket.lines.put("cup", 2);
                            basket.lines.merge("cup", 1, Integer::sum);
                            basket.lines.remove("sieve");
                        },
                        basket -> {
                            basket.notes.addFirst("urgent");
                            basket.notes.set(1, "no gift");
                            basket.notes.removeLast();
                        },
                        basket -> {
                            basket.coupons.remove(2);
                            basket.coupons.add(7);
                        },
                        basket -> {
                            basket.parcels.removeFirst();
                            basket.parcels.addFirst("tiny");
                        },
                        basket -> basket.lines.put("teapot", 4))
                .expect("show-edits");
    }

    @Test
    void showDistinguishesASetFromAList() {
        // The elements could be mistaken for list indexes.
        var run = shownAfter(EditsTest::fill, basket -> basket.coupons.removeAll(List.of(1, 2)));

        assertThat(run.out()).contains("  coupons (Collection<int>): [3]\n");
    }
}
