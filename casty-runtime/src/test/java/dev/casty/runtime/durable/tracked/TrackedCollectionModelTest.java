package dev.casty.runtime.durable.tracked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.casty.codec.Unpacker;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.Unpooled;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares tracked collections with plain ones under random operations, and replays their edits on a replica. A failure
 * names its seed, which {@code -Dcasty.seed} reruns.
 */
class TrackedCollectionModelTest {
    private static final int SEEDS = Depth.of(50, 100, 20_000);
    private static final int STEPS = 30;

    static List<CollectionKind<?>> kinds() {
        return CollectionKind.ALL;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    <T> void aTrackedCollectionBehavesLikeAPlainOneAndItsEditsReplay(CollectionKind<T> kind) {
        Seeds.forEach(SEEDS, seed -> new Run<>(kind, seed).play());
    }

    /** The views of these collections have many methods, so they need more seeds. */
    static List<CollectionKind<?>> orderedKinds() {
        return CollectionKind.ALL.stream()
                .filter(kind -> kind.name().matches("(LinkedHash|Tree)(Map|Set)|LinkedList as a deque"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("orderedKinds")
    <T> void everyEditThroughAViewReplays(CollectionKind<T> kind) {
        Seeds.forEach(Depth.of(100, 300, 20_000), seed -> new Run<>(kind, seed).play());
    }

    @Test
    void everyMethodIsCalled() {
        for (var operations : List.of(
                Calls.MAP,
                Calls.LIST,
                Calls.SET,
                Calls.DEQUE,
                Calls.COLLECTION,
                Calls.ITERATOR,
                Calls.LIST_ITERATOR,
                OrderedCalls.SEQUENCED,
                OrderedCalls.SEQUENCED_SET,
                OrderedCalls.NAVIGABLE_SET,
                OrderedCalls.SEQUENCED_MAP,
                OrderedCalls.NAVIGABLE_MAP)) {
            assertThat(operations.missing()).isEmpty();
        }
        assertThat(Calls.ENTRY.missing()).isEmpty();
    }

    /** A plain collection, a tracked one, and two replicas that replay the edits, one of them without decoding. */
    private static final class Run<T> {
        private final CollectionKind<T> kind;
        private final long seed;
        private final Random random;
        private final T plain;
        private final T recorded;
        private T replica;
        private RawCollection raw;
        private final List<String> calls = new ArrayList<>();

        Run(CollectionKind<T> kind, long seed) {
            this.kind = kind;
            this.seed = seed;
            this.random = new Random(seed);
            var first = some();
            plain = kind.create().apply(first);
            recorded = kind.record().apply(kind.create().apply(first));
            replica = kind.record().apply(kind.create().apply(first));
            raw = RawCollection.of(EditBytes.whole(recorded, kind.isMap()));
        }

        private Collection<Object> some() {
            var some = new ArrayList<Object>();
            for (int left = random.nextInt(30); left > 0; left--) {
                var element = RandomArguments.number(random);
                some.add(
                        kind.isMap()
                                ? new SimpleEntry<>(element, RandomArguments.interned(RandomArguments.value(random)))
                                : element);
            }
            return some;
        }

        void play() {
            for (int step = 0; step < STEPS; step++) {
                step();
                if (random.nextInt(3) == 0) {
                    syncReplica();
                }
            }
            syncReplica();
        }

        private void step() {
            long callSeed = random.nextLong();
            String call = kind.operations().chosen(RandomArguments.of(new Random(callSeed)));
            calls.add(call);
            boolean edited = ((TrackedCollection) recorded).isEdited();
            var expected = result(plain, call, callSeed);
            var result = result(recorded, call, callSeed);
            assertThat(result).as("%s", this).isEqualTo(expected);
            same(recorded);
            if (kind.operations().isRead(call) || calls.size() == 1 && plain.equals(replica) && isRefusal(result)) {
                assertThat(((TrackedCollection) recorded).isEdited())
                        .as("%s", this)
                        .isEqualTo(edited);
            }
        }

        private boolean isRefusal(Object result) {
            return result == UnsupportedOperationException.class || result == ClassCastException.class;
        }

        private Object result(T target, String call, long callSeed) {
            return Calls.result(() -> kind.operations().call(call, target, RandomArguments.of(new Random(callSeed))));
        }

        private void same(T other) {
            var expected = elements(plain);
            var found = elements(other);
            assertThat(found).as("%s", this).isEqualTo(expected);
            assertThat(other.toString()).as("%s", this).isEqualTo(plain.toString());
            if (!(plain instanceof java.util.Deque) || plain instanceof List) {
                assertThat(other).as("%s", this).isEqualTo(plain).hasSameHashCodeAs(plain);
                assertThat(plain).as("%s", this).isEqualTo(other);
            }
        }

        private List<Object> elements(T target) {
            var all = new ArrayList<Object>();
            for (var each : kind.contents().apply(target)) {
                all.add(each instanceof Map.Entry<?, ?> entry ? new SimpleEntry<>(entry) : each);
            }
            return all;
        }

        /** Brings the replica up to date. */
        private void syncReplica() {
            var recording = (TrackedCollection) recorded;
            if (recording.needsFullWrite()) {
                replica = kind.record().apply(kind.create().apply(elements(recorded)));
                raw = RawCollection.of(EditBytes.whole(recorded, kind.isMap()));
            } else {
                var written = EditBytes.written(recorded);
                var in = new Unpacker(Unpooled.wrappedBuffer(written));
                assertThatCode(() -> ((TrackedCollection) replica).replay(in))
                        .as("%s", this)
                        .doesNotThrowAnyException();
                assertThat(in.hasRemaining()).as("%s", this).isFalse();
                var skipping = new Unpacker(Unpooled.wrappedBuffer(written));
                skipping.skip();
                assertThat(skipping.hasRemaining()).as("%s", this).isFalse();
                raw.apply(written);
                assertThat(EditBytes.elements(raw.encode(raw.head(Integer.MAX_VALUE)), kind.isMap()))
                        .as("%s", this)
                        .containsExactlyInAnyOrderElementsOf(elements(plain));
            }
            recording.resetEdits();
            assertThat(recording.isEdited()).isFalse();
            same(replica);
            assertThat(((TrackedCollection) replica).isEdited()).as("%s", this).isFalse();
            calls.clear();
        }

        @Override
        public String toString() {
            return kind.name() + ", -Dcasty.seed=" + seed + ", since the last time: " + calls;
        }
    }
}
