package dev.casty.runtime.durable.tracked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.codec.Codecs;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks which edits are logged, and when the log overflows. */
class TrackedCollectionTest {
    private static final int MANY = 100_000;
    private static final int MIN_LIMIT = 16;
    private static final BigDecimal ONE = new BigDecimal("1.00");
    private static final BigDecimal TWO = new BigDecimal("2.00");
    private static final BigDecimal THREE = new BigDecimal("3.00");
    private static final BigDecimal FOUR = new BigDecimal("4.00");
    private static final BigDecimal FIVE = new BigDecimal("5.00");

    private final Map<Integer, String> map = TrackedCollection.ofMap(new HashMap<>(), Codecs.INTEGER, Codecs.STRING);
    private final List<Integer> list = TrackedCollection.ofList(new ArrayList<>(), Codecs.INTEGER);

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private static boolean isEdited(Object recorded) {
        return ((TrackedCollection) recorded).isEdited();
    }

    private static boolean needsFullWrite(Object recorded) {
        return ((TrackedCollection) recorded).needsFullWrite();
    }

    private static void resetEdits(Object recorded) {
        ((TrackedCollection) recorded).resetEdits();
    }

    private void fill(int count) {
        numbers(count).forEach(key -> map.put(key, "value"));
        resetEdits(map);
    }

    @Test
    void onePutIntoALargeMapIsWrittenAsOneEntry() {
        fill(MANY);

        map.put(7, "new");

        assertThat(EditBytes.written(map)).hasSize(1 + 1 + 1 + 4);
    }

    @Test
    void editsAreKeptUntilTheLogIsReset() {
        map.put(1, "a");

        assertThat(EditBytes.written(map)).isEqualTo(EditBytes.written(map));
        assertThat(isEdited(map)).isTrue();

        resetEdits(map);

        assertThat(isEdited(map)).isFalse();
        assertThat(EditBytes.written(map)).containsExactly(0x90);
    }

    @Test
    void aSmallCollectionIsRewrittenAfterMoreThanSixteenEdits() {
        for (int i = 0; i < MIN_LIMIT; i++) {
            map.put(1, "value " + i);
        }
        assertThat(needsFullWrite(map)).isFalse();

        map.put(1, "one more");

        assertThat(needsFullWrite(map)).isTrue();
        assertThat(isEdited(map)).isTrue();
        assertThatThrownBy(() -> EditBytes.written(map)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aLargeCollectionIsRewrittenAfterMoreEditsThanItHasElements() {
        fill(100);
        for (int i = 0; i < 100; i++) {
            map.put(i, "value " + i);
        }
        assertThat(needsFullWrite(map)).isFalse();

        map.put(1, "one more");

        assertThat(needsFullWrite(map)).isTrue();
        map.put(1, "and one more");
        assertThat(needsFullWrite(map)).isTrue();
    }

    @Test
    void anOverflowedLogCanBeReset() {
        for (int i = 0; i <= MIN_LIMIT; i++) {
            map.put(1, "value " + i);
        }

        resetEdits(map);
        map.put(1, "new");

        assertThat(needsFullWrite(map)).isFalse();
        assertThat(EditBytes.written(map)).hasSize(1 + 1 + 1 + 4);
    }

    @Test
    void bulkEditsCountOncePerElement() {
        list.addAll(numbers(40));
        resetEdits(list);

        list.removeIf(each -> each % 2 == 0);
        assertThat(needsFullWrite(list)).isFalse();

        list.addAll(1, numbers(50));
        assertThat(needsFullWrite(list)).isFalse();

        list.removeLast();
        assertThat(needsFullWrite(list)).isTrue();
    }

    @Test
    void clearingDiscardsEarlierEdits() {
        fill(3);
        map.put(1, "new");
        map.clear();

        assertThat(EditBytes.written(map)).containsExactly(0x91, 0);
    }

    @Test
    void clearingEndsAnOverflow() {
        for (int i = 0; i <= MIN_LIMIT; i++) {
            list.add(i);
            list.set(0, -i);
        }
        assertThat(needsFullWrite(list)).isTrue();

        list.clear();

        assertThat(needsFullWrite(list)).isFalse();
        assertThat(EditBytes.written(list)).containsExactly(0x91, 0);
    }

    @Test
    void clearingAnEmptyCollectionIsNotAnEdit() {
        map.clear();
        map.keySet().clear();
        list.clear();

        assertThat(isEdited(map)).isFalse();
        assertThat(isEdited(list)).isFalse();
    }

    @Test
    void storingTheSameValueIsNotAnEdit() {
        String value = "value";
        map.put(1, value);
        map.put(2, null);
        list.add(1);
        resetEdits(map);
        resetEdits(list);

        map.put(1, value);
        map.put(2, null);
        map.replace(1, value);
        map.compute(1, (key, before) -> before);
        map.computeIfPresent(1, (key, before) -> before);
        map.merge(1, "", (before, other) -> before);
        map.putIfAbsent(1, "other");
        map.computeIfAbsent(1, key -> "other");
        map.computeIfAbsent(3, key -> null);
        map.replaceAll((key, before) -> before);
        map.entrySet().forEach(entry -> entry.setValue(entry.getValue()));
        list.set(0, list.get(0));
        list.replaceAll(each -> each);
        list.sort(null);

        assertThat(isEdited(map)).isFalse();
        assertThat(isEdited(list)).isFalse();
    }

    @Test
    void aRejectedOperationIsNotAnEdit() {
        var tree = TrackedCollection.ofMap(new TreeMap<>(), Codecs.INTEGER, Codecs.STRING);
        var fixed = TrackedCollection.ofList(List.of(1, 2), Codecs.INTEGER);
        var deque = TrackedCollection.ofDeque(new ArrayDeque<>(), Codecs.INTEGER);

        assertThatThrownBy(() -> tree.put(null, "value")).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> list.remove(0)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> list.add(1, 1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(fixed::clear).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> fixed.removeIf(_ -> true)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(deque::pop).isInstanceOf(RuntimeException.class);
        assertThatThrownBy(() -> deque.push(null)).isInstanceOf(NullPointerException.class);
        deque.poll();

        assertThat(isEdited(tree)).isFalse();
        assertThat(isEdited(list)).isFalse();
        assertThat(isEdited(fixed)).isFalse();
        assertThat(isEdited(deque)).isFalse();
    }

    @Test
    void aComparatorThatModifiesTheListForcesAFullWrite() {
        list.addAll(numbers(3));
        resetEdits(list);

        list.subList(0, 3).sort((a, b) -> {
            list.set(0, list.get(0) + 10);
            return a - b;
        });

        assertThat(needsFullWrite(list)).isTrue();
    }

    @Test
    void settingTheValueOfARemovedEntryIsNotAnEdit() {
        map.put(1, "a");
        var entry = map.entrySet().iterator().next();
        map.remove(1);
        resetEdits(map);

        entry.setValue("b");

        assertThat(isEdited(map)).isFalse();
    }

    @Test
    void editsOfNestedSublistsUseIndexesOfTheRootList() {
        list.addAll(numbers(10));
        var other = TrackedCollection.ofList(new ArrayList<>(list), Codecs.INTEGER);
        resetEdits(list);

        var part = list.subList(2, 9).subList(1, 5);
        part.set(0, 30);
        part.removeIf(each -> each == 5);
        part.addLast(60);
        part.reversed().removeFirst();
        part.subList(0, 2).clear();

        EditBytes.replay(other, EditBytes.written(list));
        assertThat(other).isEqualTo(list).containsExactly(0, 1, 2, 6, 7, 8, 9);
    }

    @Test
    void aListHasRandomAccessIfItsDelegateHas() {
        var linked = new EditRecorder().list(new LinkedList<>(List.of(1)), Codecs.INTEGER);

        assertThat(list).isInstanceOf(RandomAccess.class);
        assertThat(list.subList(0, 0)).isInstanceOf(RandomAccess.class);
        assertThat(linked).isNotInstanceOf(RandomAccess.class);
        assertThat(linked.subList(0, 1)).isNotInstanceOf(RandomAccess.class);
    }

    @Test
    void editsAreNestedNoDeeperThanTheCollection() {
        var codec = Codecs.array(Codecs.INTEGER, Integer[]::new);
        var deep = TrackedCollection.ofList(new ArrayList<>(), codec);

        deep.add(new Integer[] {1});

        assertThat(EditBytes.written(deep)).containsExactly(0x92, 1, 0x91, 1);
    }

    @Test
    void setEditsAreWrittenInOrder() {
        var set = TrackedCollection.ofSet(new HashSet<>(), Codecs.INTEGER);

        set.add(1);
        set.remove(1);
        set.add(2);

        assertThat(EditBytes.written(set)).containsExactly(0x96, 1, 1, 6, 1, 1, 2);
    }

    /** A tree treats 1.0 and 1.00 as equal, but a hash table on which the edits are replayed does not. */
    @Test
    void aTreeMapRecordsTheKeyThatItStores() {
        var prices = Map.of(ONE, "one", TWO, "two", THREE, "three", FOUR, "four", FIVE, "five");
        var tree = TrackedCollection.ofMap(new TreeMap<>(prices), Codecs.BIG_DECIMAL, Codecs.STRING);
        tree.put(new BigDecimal("1"), "uno");
        tree.remove(new BigDecimal("2"));
        tree.merge(new BigDecimal("3"), "", (before, _) -> null);
        tree.keySet().remove(new BigDecimal("4"));
        tree.entrySet().remove(Map.entry(new BigDecimal("5"), "five"));

        var hash = TrackedCollection.ofMap(new HashMap<>(prices), Codecs.BIG_DECIMAL, Codecs.STRING);
        EditBytes.replay(hash, EditBytes.written(tree));

        assertThat(hash).isEqualTo(Map.of(ONE, "uno"));
    }

    @Test
    void aTreeSetRecordsTheRemovalOfTheElementThatItStores() {
        var tree = TrackedCollection.ofSet(new TreeSet<>(Set.of(ONE, TWO)), Codecs.BIG_DECIMAL);
        tree.remove(new BigDecimal("1"));

        var hash = TrackedCollection.ofSet(new HashSet<>(Set.of(ONE, TWO)), Codecs.BIG_DECIMAL);
        EditBytes.replay(hash, EditBytes.written(tree));

        assertThat(hash).containsExactly(TWO);
    }

    /** Reading such a map reorders it without an edit, so it has to be compared in full. */
    @Test
    void anAccessOrderedMapIsNotTracked() {
        for (int size = 0; size < 4; size++) {
            var byAccess = new LinkedHashMap<Integer, String>(16, 0.75f, true);
            numbers(size).forEach(key -> byAccess.put(key, "value"));
            var recorder = new EditRecorder();

            assertThat(recorder.map(byAccess, Codecs.INTEGER, Codecs.STRING)).isSameAs(byAccess);
            assertThat(byAccess.keySet()).containsExactlyElementsOf(numbers(size));
            assertThat(recorder.map(new LinkedHashMap<>(byAccess), Codecs.INTEGER, Codecs.STRING))
                    .isInstanceOf(TrackedCollection.class);
        }
    }
}
