package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.shard.Shard;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ForwardingTableTest {
    private static final Shard SHARD = Shard.allShared().getFirst();

    private final ForwardingTable<String> table = new ForwardingTable<>();

    @Test
    void allActorsOfAHandoverAreRememberedUntilTheNextOne() {
        var keys = IntStream.rangeClosed(0, ForwardingTable.MAX_RECENT)
                .mapToObj(each -> "cart-" + each)
                .toList();
        keys.forEach(each -> table.onCreated(SHARD, each, "Cart"));
        keys.forEach(each -> table.onHandedOver(SHARD, each, "Cart"));

        assertThat(keys).allMatch(each -> "Cart".equals(table.typeOf(SHARD, each)));

        table.startHandover(SHARD);

        assertThat(keys).filteredOn(each -> table.typeOf(SHARD, each) == null).containsExactly("cart-0");
    }

    @Test
    void anActorThatReturnsAndIsDeletedIsForgotten() {
        table.onHandedOver(SHARD, "cart", "Cart");
        table.onCreated(SHARD, "cart", "Cart");
        table.onDeleted("cart");

        assertThat(table.typeOf(SHARD, "cart")).isNull();
    }
}
