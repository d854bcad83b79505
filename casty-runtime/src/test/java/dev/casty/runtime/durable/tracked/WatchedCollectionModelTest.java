package dev.casty.runtime.durable.tracked;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.runtime.durable.tracked.watched.MutationWatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A recovered collection inside an element counts as immutable only until it is modified, by whatever method. */
class WatchedCollectionModelTest {
    @Test
    void aList() {
        check(Calls.LIST, ArrayList::new);
    }

    @Test
    void aSet() {
        check(OrderedCalls.SEQUENCED_SET, LinkedHashSet::new);
    }

    @Test
    void aMap() {
        check(OrderedCalls.SEQUENCED_MAP, keys -> {
            var map = new LinkedHashMap<Object, Object>();
            keys.forEach(key -> map.put(key, "value"));
            return map;
        });
    }

    private static <T> void check(Operations<T> operations, Function<List<Object>, T> create) {
        Seeds.forEach(Depth.of(1_000, 5_000, 200_000), seed -> {
            var random = new Random(new SplittableRandom(seed).nextLong());
            var elements = Stream.<Object>generate(() -> RandomArguments.number(random))
                    .limit(8)
                    .toList();
            var watch = new MutationWatch();
            T plain = create.apply(elements);
            T watched = Calls.cast(watch.adopt(create.apply(elements)));
            var before = plain.toString();
            var call = operations.chosen(RandomArguments.of(random));
            long callSeed = random.nextLong();
            Function<T, Object> result = target ->
                    Calls.result(() -> operations.call(call, target, RandomArguments.of(new Random(callSeed))));

            assertThat(result.apply(watched)).as(call).isEqualTo(result.apply(plain));
            assertThat(watch.mutations() > 0 || plain.toString().equals(before))
                    .as(call)
                    .isTrue();
            assertThat(OrderedCalls.traits(watched)).as(call).isEqualTo(OrderedCalls.traits(plain));
            assertThat(watched).as(call).hasToString(plain.toString());
        });
    }
}
