package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.quorum.Shard;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardIndexTest {
    private static final List<Shard> SHARDS = Shard.allShared();

    private int visits;
    private final ShardIndex<Integer> index = new ShardIndex<>(actor -> {
        visits++;
        return SHARDS.get(actor % SHARDS.size());
    });

    @Test
    void movingShardsVisitsOnlyTheActorsThatMove() {
        IntStream.range(0, 10 * SHARDS.size()).forEach(each -> index.put("cart-" + each, each));
        visits = 0;

        for (var shard : SHARDS.subList(0, 8)) {
            var moving = index.valuesOf(shard);
            moving.forEach(each -> index.remove("cart-" + each));

            assertThat(moving).hasSize(10).allMatch(each -> each % SHARDS.size() == shard.number());
            assertThat(index.valuesOf(shard)).isEmpty();
        }

        assertThat(visits).isLessThanOrEqualTo(8 * 10);
        assertThat(index.get("cart-7")).isNull();
        assertThat(index.get("cart-8")).isEqualTo(8);
    }

    @Test
    void aNewValueReplacesTheOldOneInItsShard() {
        index.put("cart", 0);
        index.put("cart", SHARDS.size());

        assertThat(index.valuesOf(SHARDS.getFirst())).containsExactly(SHARDS.size());
    }
}
