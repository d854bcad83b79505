package dev.casty.runtime.durable.inspection;

import dev.casty.codec.Unpacker;
import io.netty.buffer.Unpooled;
import java.util.Arrays;

/** One serialized value within a journal entry. It is copied only on demand, because a state can be large. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record EntrySlice(byte[] entry, int start, int end) {
    /** Skips the next value of an entry, and returns it. */
    static EntrySlice next(Unpacker in, byte[] entry) {
        int start = in.offset();
        in.skip();
        return new EntrySlice(entry, start, in.offset());
    }

    static EntrySlice of(byte[] value) {
        return new EntrySlice(value, 0, value.length);
    }

    byte[] bytes() {
        return Arrays.copyOfRange(entry, start, end);
    }

    Unpacker reader() {
        return new Unpacker(Unpooled.wrappedBuffer(entry, start, end - start));
    }
}
