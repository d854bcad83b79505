package shop;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/** Describes a value completely, with the classes of its leaves. Sets and maps are sorted. */
final class Text {
    private Text() {}

    static String of(Object value) {
        return switch (value) {
            case null -> "null";
            case Optional<?> optional -> "Optional(" + optional.map(Text::of).orElse("") + ")";
            case Map<?, ?> map ->
                ""
                        + map.entrySet().stream()
                                .map(each -> of(each.getKey()) + "=" + of(each.getValue()))
                                .sorted()
                                .toList();
            case Set<?> set -> "" + set.stream().map(Text::of).sorted().toList();
            case PriorityQueue<?> queue ->
                "" + queue.stream().map(Text::of).sorted().toList();
            case Collection<?> all -> "" + all.stream().map(Text::of).toList();
            case byte[] bytes -> bytes.length + " bytes, " + Arrays.hashCode(bytes);
            case Record record -> record.getClass().getSimpleName() + components(record);
            default ->
                value.getClass().isArray() ? elements(value) : value.getClass().getSimpleName() + " " + value;
        };
    }

    private static String elements(Object array) {
        var all = new ArrayList<String>();
        for (int i = 0; i < Array.getLength(array); i++) {
            all.add(of(Array.get(array, i)));
        }
        return all.toString();
    }

    private static String components(Record record) {
        var all = new ArrayList<String>();
        for (var each : record.getClass().getRecordComponents()) {
            try {
                all.add(each.getName() + "=" + of(each.getAccessor().invoke(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return all.toString();
    }
}
