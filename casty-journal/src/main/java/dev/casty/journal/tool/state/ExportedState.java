package dev.casty.journal.tool.state;

import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.journal.tool.value.TextTree;
import dev.casty.journal.tool.value.TextTree.Group;
import dev.casty.journal.tool.value.TextTree.Item;
import dev.casty.journal.tool.value.TextTree.Leaf;
import dev.casty.journal.tool.value.ValueParser;
import dev.casty.runtime.durable.inspection.ReservedFields;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The contents of an export file: an actor's path and state, convertible to and from editable text.
 *
 * @param path the actor's path
 * @param snapshot the whole state as one journal entry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ExportedState(String path, byte[] snapshot) {
    private static final String FORMAT = "format";
    private static final String ACTOR = "actor";
    private static final String STATE = "state";
    private static final int VERSION = 1;

    /** The reserved keys that a state may have in addition to its fields. */
    private static final Set<String> RESERVED_KEYS = Set.of("@type", "@", "@behaviors", "@edits", "@state", "@version");

    public String text() {
        var items = List.of(
                item(FORMAT, new Leaf(String.valueOf(VERSION))),
                item(ACTOR, new Leaf(Text.quoted(path))),
                item(STATE, MessagePackFormatter.format(ExportedMarks.exported(snapshot), PrintLimits.NONE)));
        return new Group("{}", items, 0).text(0) + System.lineSeparator();
    }

    private static Item item(String key, TextTree value) {
        return new Item(Text.quoted(key), value);
    }

    /**
     * Parses the output of {@link #text}.
     *
     * @throws UsageException if the text is invalid
     */
    public static ExportedState parse(String text) {
        var bytes = ValueParser.parse(text);
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        @Nullable String path = null;
        byte @Nullable [] state = null;
        boolean isKnownFormat = false;
        try {
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                var key = in.unpackKey();
                switch (key) {
                    case FORMAT -> isKnownFormat = in.unpackInt() == VERSION;
                    case ACTOR -> path = in.unpackString();
                    case STATE -> {
                        int start = in.offset();
                        in.skip();
                        state = ExportedMarks.stored(Arrays.copyOfRange(bytes, start, in.offset()));
                    }
                    default -> throw new UsageException("unexpected key \"" + Text.printable(key) + "\"");
                }
            }
        } catch (CodecException e) {
            throw new UsageException(Text.printable(e.getMessage()));
        }
        if (!isKnownFormat || path == null || state == null) {
            throw new UsageException(
                    "expected {\"format\": " + VERSION + ", \"actor\": PATH, \"state\": {..}}, as written by `export`");
        }
        check(state);
        return new ExportedState(path, state);
    }

    public ActorState state() {
        var state = new ActorState();
        state.add(snapshot);
        return state;
    }

    /** Returns the journal entry, with the actor's wake time if it has pending work. */
    public byte[] payload() {
        return ReservedFields.withPrefix(snapshot);
    }

    private static void check(byte[] state) {
        var parsed = new ActorState();
        Set<String> keys;
        try {
            if (new Unpacker(Unpooled.wrappedBuffer(state)).nextType() != ValueType.MAP) {
                throw new UsageException("\"state\" must be a map {..} from field names to values");
            }
            parsed.add(state);
            keys = parsed.fieldTypes().keySet();
            MessagePackFormatter.format(state, PrintLimits.FULL);
        } catch (CodecException e) {
            throw new UsageException("\"state\" is not a valid actor state: " + Text.printable(e.getMessage()));
        }

        // An actor that has only refused a call has stored neither fields nor its class.
        if (parsed.type().isEmpty() && (keys.isEmpty() || !ReservedFields.KEYS.containsAll(keys))) {
            throw new UsageException("\"state\" lacks \"@type\", the class of the actor");
        }
        for (var name : keys) {
            if (name.startsWith("@") && !RESERVED_KEYS.contains(name) && !ReservedFields.KEYS.contains(name)) {
                throw new UsageException("unknown key " + Text.printable(name) + " in the state"
                        + Suggestions.hint(name, RESERVED_KEYS) + "; field names must not start with @");
            }
        }
    }
}
