package dev.casty.runtime.durable.tracked;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The wrapper that a field gets has the interfaces of its collection, and edits through them stay cheap. */
class WrapperInterfacesTest {
    private static final Codec<Object> ANY = Calls.cast(Codecs.INTEGER);

    private final EditRecorder recorder = new EditRecorder();

    static Stream<Object> collections() {
        var one = List.of(1);
        var entry = Map.of(1, 1);
        return Stream.of(
                new ArrayList<>(one),
                new LinkedList<>(one),
                new ArrayDeque<>(one),
                new HashSet<>(one),
                new LinkedHashSet<>(one),
                new TreeSet<>(one),
                EnumSet.of(DayOfWeek.MONDAY),
                new HashMap<>(entry),
                new LinkedHashMap<>(entry),
                new TreeMap<>(entry),
                new EnumMap<>(Map.of(DayOfWeek.MONDAY, 1)),
                one,
                Set.of(1),
                entry);
    }

    private Object wrap(Object collection) {
        return switch (collection) {
            case Map<?, ?> map -> recorder.map(Calls.<Map<Object, Object>>cast(map), ANY, ANY);
            case Set<?> set -> recorder.set(Calls.<Set<Object>>cast(set), ANY);
            default -> recorder.collection(Calls.<Collection<Object>>cast(collection), ANY);
        };
    }

    @ParameterizedTest
    @MethodSource("collections")
    void aWrapperHasTheInterfacesOfItsCollectionAndIsSerializedAsIt(Object plain) {
        var wrapper = wrap(plain);

        assertThat(recorder.owns(wrapper)).isTrue();
        assertThat(OrderedCalls.traits(wrapper)).isEqualTo(OrderedCalls.traits(plain));
    }

    @ParameterizedTest
    @MethodSource("collections")
    void aCopyByASerializationLibraryLogsNothingAndBelongsToNoRecorder(Object plain) throws Exception {
        var copy = (TrackedCollection)
                wrap(plain).getClass().getDeclaredConstructor().newInstance();

        assertThat(copy.needsFullWrite()).isTrue();
        assertThat(recorder.owns(copy)).isFalse();
        // A LinkedList is unwrapped in the first pass.
        assertThat(((TrackedCollection) wrap(wrap(copy))).delegate()).isSameAs(copy.delegate());
    }

    @Test
    void aViewIsNotTakenForAWrapper() {
        NavigableSet<Object> set = Calls.cast(wrap(new TreeSet<>(List.of(1, 2))));
        var view = set.headSet(2);

        assertThat(wrap(view)).isSameAs(view).isNotInstanceOf(TrackedCollection.class);
    }

    @Test
    void clearingARangeWritesOnlyItsKeys() {
        NavigableMap<Integer, Integer> map = Calls.cast(wrap(numbers(new TreeMap<>())));

        map.headMap(2).clear();

        assertThat(EditBytes.written(map)).containsExactly(0x94, 2, 0, 2, 1);
    }

    @Test
    void aMoveToTheEndIsARemovalAndAPut() {
        SequencedMap<Integer, Integer> map = Calls.cast(wrap(numbers(new LinkedHashMap<>())));

        map.putLast(7, 8);

        assertThat(EditBytes.written(map)).containsExactly(0x95, 2, 7, 1, 7, 8);
    }

    private static Map<Integer, Integer> numbers(Map<Integer, Integer> map) {
        IntStream.range(0, 100).forEach(key -> map.put(key, key));
        return map;
    }

    @Test
    void aQueueThatIsALinkedListLogsTheEditsOfAList() {
        List<Integer> queue = Calls.cast(wrap(new LinkedList<>(List.of(1, 2, 3))));

        queue.set(1, 9);

        assertThat(EditBytes.written(wrap(queue))).containsExactly(0x93, 2, 1, 9);
    }

    @Test
    void theEditsOfALinkedListInADequeFieldReplayOnAnyDeque() {
        Deque<Integer> queue = Calls.cast(recorder.deque(Calls.cast(wrap(new LinkedList<>(List.of(1, 2, 3)))), ANY));
        var replica = TrackedCollection.ofDeque(new ArrayDeque<>(queue), Codecs.INTEGER);

        queue.push(0);
        queue.remove(2);
        queue.reversed().push(4);
        EditBytes.replay(replica, EditBytes.written(queue));
        assertThat(replica).containsExactly(0, 1, 3, 4);

        Calls.<List<Integer>>cast(queue).set(1, 9);
        assertThat(((TrackedCollection) queue).needsFullWrite()).isTrue();
    }
}
