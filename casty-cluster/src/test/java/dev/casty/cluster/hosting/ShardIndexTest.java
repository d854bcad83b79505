package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.shard.Shard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardIndexTest {
    private static final List<Shard> SHARDS = Shard.allShared();

    private final ShardIndex<Actor> index = new ShardIndex<>();

    private static final class Actor extends ShardIndex.Entry {
        private final int number;

        Actor(int number) {
            super(SHARDS.get(number % SHARDS.size()));
            this.number = number;
        }
    }

    @Test
    void movingAShardRemovesOnlyItsActors() {
        IntStream.range(0, 10 * SHARDS.size()).forEach(each -> index.put("cart-" + each, new Actor(each)));

        for (var shard : SHARDS.subList(0, 8)) {
            var left = new ArrayList<>(index.valuesOf(shard));
            assertThat(left).hasSize(10).allMatch(each -> each.shard().equals(shard));
            Collections.shuffle(left, new Random(shard.number()));
            while (!left.isEmpty()) {
                index.remove("cart-" + left.removeLast().number);
                assertThat(index.valuesOf(shard)).containsExactlyInAnyOrderElementsOf(left);
            }
        }

        assertThat(index.get("cart-7")).isNull();
        assertThat(index.get("cart-8").number).isEqualTo(8);
        assertThat(index.sizeOf(SHARDS.get(8))).isEqualTo(10);
    }

    @Test
    void aNewValueReplacesTheOldOneInItsShard() {
        var replacement = new Actor(SHARDS.size());
        index.put("cart", new Actor(0));
        index.put("cart", replacement);

        assertThat(index.valuesOf(SHARDS.getFirst())).containsExactly(replacement);
    }
}
