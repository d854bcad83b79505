package dev.casty.journal.tool.state;

import dev.casty.codec.Unpacker;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Converts the marks of a snapshot's signatures to and from their form in an export file. An entry has them in one string
 * before the types, in the order of its values. The file has a map {@code @marks} with each value's whole signature, which
 * still fits after fields have been added or removed by hand.
 */
final class ExportedMarks {
    private static final String STORED = "@";
    private static final String EXPORTED = "@marks";
    private static final String EDITS = "@edits";

    /** The reserved keys whose values have a signature, like fields. */
    private static final Set<String> SIGNED = Set.of("@state", "@behaviors", "@version");

    /** The signature of a field that was added by hand: any type, and no mark. */
    private static final String ADDED = Signatures.UNKNOWN + "|";

    private ExportedMarks() {}

    static byte[] exported(byte[] snapshot) {
        var names = valueNames(snapshot);
        return rewrite(snapshot, items -> {
            int first = keys(items).indexOf(STORED);
            int last = keys(items).lastIndexOf(STORED);
            if (first < last) {
                var types = items.get(last).reader().unpackString();
                var marks = items.get(first).reader().unpackString();
                var signatures = new JoinedSignatures(types, marks).split(Signatures.split(types));
                var byName = IntStream.range(0, names.size())
                        .mapToObj(i -> MapItem.ofString(names.get(i), signatures.get(i)))
                        .toList();
                items.set(first, new MapItem(EXPORTED, MapItem.writeAll(byName)));
            }
            return items;
        });
    }

    static byte[] stored(byte[] state) {
        var names = valueNames(state);
        return rewrite(state, items -> {
            int at = keys(items).indexOf(EXPORTED);
            if (at < 0) {
                return items;
            }
            var joined = join(items.get(at).reader(), names);
            var stored = new ArrayList<MapItem>();
            for (var each : items) {
                if (each.key().equals(EXPORTED)) {
                    stored.add(MapItem.ofString(STORED, Objects.requireNonNullElse(joined.marks(), "")));
                    stored.add(MapItem.ofString(STORED, joined.types()));
                } else if (!each.key().equals(STORED)) {
                    stored.add(each);
                } else {
                    requireSame(each.reader().unpackString(), joined.types(), names.size());
                }
            }
            return stored;
        });
    }

    /** Ignores the order, because a tool that edits JSON may sort the keys. */
    private static void requireSame(String written, String expected, int values) {
        if (!sorted(written).equals(sorted(expected))) {
            int count = Signatures.split(written).size();
            throw new UsageException("\"" + STORED + "\" has "
                    + (count == values
                            ? "other types than \"" + EXPORTED + "\""
                            : "the types of " + count + " values, but the entry has " + values)
                    + ". Delete it");
        }
    }

    private static List<String> sorted(String types) {
        return Signatures.split(types).stream().sorted().toList();
    }

    private static JoinedSignatures join(Unpacker in, List<String> names) {
        var byName = new HashMap<String, String>();
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            byName.put(in.unpackString(), in.unpackString());
        }
        return JoinedSignatures.of(
                names.stream().map(each -> byName.getOrDefault(each, ADDED)).toList());
    }

    private static List<String> valueNames(byte[] map) {
        return keys(MapItem.readAll(map)).stream()
                .filter(each -> !each.startsWith("@") || SIGNED.contains(each))
                .toList();
    }

    private static List<String> keys(List<MapItem> items) {
        return items.stream().map(MapItem::key).toList();
    }

    /** Also changes the map of edits, which has the signatures of a {@code @SaveState} value. */
    private static byte[] rewrite(byte[] map, UnaryOperator<List<MapItem>> change) {
        var items = MapItem.readAll(map);
        if (items.isEmpty()) {
            return map;
        }
        items.replaceAll(each -> each.key().equals(EDITS) ? new MapItem(EDITS, rewrite(each.value(), change)) : each);
        return MapItem.writeAll(change.apply(items));
    }
}
