package dev.casty.tests.rules;

import static dev.casty.tests.rules.Teller.call;
import static dev.casty.tests.rules.Teller.deliver;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.journal.MemoryJournal;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Spawns race with deletions and reactivations on real threads. */
class ConcurrentIncarnationsTest {
    private static final int ROUNDS = Depth.of(100, 500, 3_000);

    private final Script script = new Script();
    private final List<String> texts =
            IntStream.range(0, ROUNDS).mapToObj(Integer::toString).toList();

    private ActorSystem system() {
        return ActorSystem.builder()
                .journal(new MemoryJournal())
                .provide(Script.class, script)
                .build();
    }

    @Test
    void aReceiverThatKeepsDeletingItsStateHandlesEachDeliveryOnceAndInOrder() {
        texts.stream()
                .filter(text -> text.endsWith("0"))
                .forEach(text -> script.reactions.put(text, TellerContext::deleteState));
        try (var system = system()) {
            var shop = system.actor("shop", TellerRef.spec("shop"));

            for (var text : texts) {
                deliver(shop, system.actor("voucher", TellerRef.spec(text)), text);
            }

            await().atMost(ofMinutes(2)).until(() -> script.attempts.size() >= ROUNDS);
        }
        assertThat(script.attempts).isEqualTo(texts);
    }

    @Test
    void aSenderThatKeepsDeletingItsStateMakesEachCallOnceAndInOrder() {
        script.reactions.put("called", TellerContext::deleteState);
        try (var system = system()) {
            var bank = system.actor("bank", ProviderRef.spec());

            for (var text : texts) {
                call(system.actor("cart", TellerRef.spec(text)), bank, text);
            }

            await().atMost(ofMinutes(1)).until(() -> script.calls.contains(texts.getLast()));
        }
        assertThat(script.calls).isEqualTo(texts);
    }
}
