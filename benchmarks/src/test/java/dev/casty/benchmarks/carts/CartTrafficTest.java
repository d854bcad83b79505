package dev.casty.benchmarks.carts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CartTrafficTest {
    private final CartTraffic traffic = new CartTraffic(Lookup.BY_KEY);

    @Test
    void theAuditDetectsOneLostOrDuplicatedChange() {
        var items = new HashMap<CartId, Long>();
        Stream.generate(traffic::nextMixed).limit(5_000).forEach(call -> {
            items.merge(call.cart(), call.isChange() ? 1L : 0L, Long::sum);
            traffic.acknowledge(call);
        });

        var expected = traffic.expectation();
        long stored = CartTraffic.audited(Lookup.BY_KEY, expected.newCarts(), expected.coldCarts()).stream()
                .mapToLong(cart -> items.getOrDefault(cart, 0L))
                .sum();

        assertThat(List.of(stored - 1, stored, stored + 1))
                .filteredOn(expected::allows)
                .containsExactly(stored);
    }

    @Test
    void aMeasuredColdRoundVisitsEachStoredCartOnce() {
        var stored =
                Stream.generate(() -> traffic.next(CartLoad.COLD)).limit(50).toList();

        traffic.rewind();

        assertThat(Stream.generate(traffic::nextStored).takeWhile(Objects::nonNull))
                .doesNotHaveDuplicates()
                .isEqualTo(stored);
    }
}
