package dev.casty.journal.tool.state;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.runtime.durable.signature.JoinedSignatures;
import dev.casty.runtime.durable.signature.Signatures;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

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

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Item(String key, byte[] value) {
        static Item of(String key, Consumer<Packer> writer) {
            var out = new Packer(Unpooled.buffer());
            writer.accept(out);
            return new Item(key, ByteBufUtil.getBytes(out.buffer()));
        }

        Unpacker reader() {
            return new Unpacker(Unpooled.wrappedBuffer(value));
        }
    }

    static byte[] exported(byte[] snapshot) {
        var names = valueNames(snapshot);
        return rewrite(snapshot, items -> {
            int first = keys(items).indexOf(STORED);
            int last = keys(items).lastIndexOf(STORED);
            if (first < last) {
                var types = items.get(last).reader().unpackString();
                var marks = items.get(first).reader().unpackString();
                var signatures = new JoinedSignatures(types, marks).split(Signatures.split(types));
                items.set(first, Item.of(EXPORTED, out -> {
                    out.packMapHeader(names.size());
                    for (int i = 0; i < names.size(); i++) {
                        out.packString(names.get(i));
                        out.packString(signatures.get(i));
                    }
                }));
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
            var stored = new ArrayList<Item>();
            for (var each : items) {
                if (each.key().equals(EXPORTED)) {
                    stored.add(Item.of(STORED, out -> out.packString(Objects.requireNonNullElse(joined.marks(), ""))));
                    stored.add(Item.of(STORED, out -> out.packString(joined.types())));
                } else if (!each.key().equals(STORED)) {
                    stored.add(each);
                } else {
                    requireSame(each.reader().unpackString(), joined.types(), names.size());
                }
            }
            return stored;
        });
    }

    private static void requireSame(String written, String expected, int values) {
        if (!written.equals(expected)) {
            int count = Signatures.split(written).size();
            throw new UsageException("\"" + STORED + "\" has "
                    + (count == values
                            ? "other types than \"" + EXPORTED + "\""
                            : "the types of " + count + " values, but the entry has " + values)
                    + ". Delete it");
        }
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
        return keys(items(map)).stream()
                .filter(each -> !each.startsWith("@") || SIGNED.contains(each))
                .toList();
    }

    private static List<String> keys(List<Item> items) {
        return items.stream().map(Item::key).toList();
    }

    /** Returns no items if the value is not a map. */
    private static List<Item> items(byte[] map) {
        var in = new Unpacker(Unpooled.wrappedBuffer(map));
        var items = new ArrayList<Item>();
        for (int left = in.nextType() == ValueType.MAP ? in.unpackMapHeader() : 0; left > 0; left--) {
            var key = in.unpackString();
            int start = in.offset();
            in.skip();
            items.add(new Item(key, Arrays.copyOfRange(map, start, in.offset())));
        }
        return items;
    }

    /** Also changes the map of edits, which has the signatures of a {@code @SaveState} value. */
    private static byte[] rewrite(byte[] map, UnaryOperator<List<Item>> change) {
        var items = items(map);
        if (items.isEmpty()) {
            return map;
        }
        items.replaceAll(each -> each.key().equals(EDITS) ? new Item(EDITS, rewrite(each.value(), change)) : each);
        var changed = change.apply(items);
        var out = new Packer(Unpooled.buffer(map.length));
        out.packMapHeader(changed.size());
        for (var each : changed) {
            out.packString(each.key());
            out.buffer().writeBytes(each.value());
        }
        return ByteBufUtil.getBytes(out.buffer());
    }
}
