package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.runtime.storage.journal.StateForm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A format that another module might use: each entry has a one-byte prefix, and some keys hold metadata. */
final class FramedForm implements StateForm {
    static final String PREFIX = "framed:";
    static final String NOTE = "note:";
    static final byte FRAME = 7;

    @Override
    public boolean covers(String key) {
        return key.startsWith(PREFIX) || key.startsWith(NOTE);
    }

    @Override
    public @Nullable String path(String key) {
        return key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : null;
    }

    static byte[] framed(byte[] payload) {
        var framed = new byte[payload.length + 1];
        framed[0] = FRAME;
        System.arraycopy(payload, 0, framed, 1, payload.length);
        return framed;
    }

    @Override
    public List<Entry> read(String key, List<Entry> journaled) {
        var entries = new ArrayList<Entry>();
        for (var each : journaled) {
            var payload = each.payload();
            if (payload.length == 0 || payload[0] != FRAME) {
                throw new CodecException("there is no frame");
            }
            if (payload.length > 1) {
                entries.add(new Entry(each.kind(), Arrays.copyOfRange(payload, 1, payload.length)));
            }
        }
        return entries;
    }

    @Override
    public Entry next(String key, List<Entry> journaled, Entry entry) {
        return new Entry(Entry.Kind.SNAPSHOT, framed(entry.payload()));
    }

    @Override
    public String advice(String key) {
        return "Do the same elsewhere.";
    }
}
