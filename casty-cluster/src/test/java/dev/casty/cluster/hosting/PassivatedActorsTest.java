package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.shard.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PassivatedActorsTest {
    private static final Shard SHARD = new Shard(Consistency.QUORUM, 3, 1);
    /** Enough for four actors. */
    private static final int MAX_BYTES = 1_000;

    private final Deque<Runnable> invalidations = new ArrayDeque<>();
    private final PassivatedActors<String> table =
            new PassivatedActors<>(MAX_BYTES, (actors, onInvalidated) -> invalidations.add(onInvalidated));

    @Test
    void theOldestActorsAreForgottenOnlyAfterTheirRoutesAreInvalidated() {
        IntStream.range(0, 20).forEach(this::passivate);
        assertThat(remembered()).hasSize(20);

        while (!invalidations.isEmpty()) {
            invalidations.remove().run();
        }
        assertThat(remembered()).containsExactly(16, 17, 18, 19);
    }

    @Test
    void anActorThatHasRunDuringTheInvalidationIsKept() {
        IntStream.range(0, 5).forEach(this::passivate);
        table.remove("cart-0");
        passivate(0);

        invalidations.remove().run();
        assertThat(remembered()).containsExactly(0, 3, 4);
    }

    private void passivate(int number) {
        table.add(SHARD, "cart-" + number, "Cart");
    }

    private List<Integer> remembered() {
        return IntStream.range(0, 20)
                .filter(each -> table.typeOf("cart-" + each) != null)
                .boxed()
                .toList();
    }
}
