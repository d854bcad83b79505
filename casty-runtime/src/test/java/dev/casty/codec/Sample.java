package dev.casty.codec;

import java.util.List;

/** One of the {@link Codecs}, with boundary values for it. */
record Sample<T>(String name, Codec<T> codec, List<T> values) {
    /** Used as the display name of parameterized tests. */
    @Override
    public String toString() {
        return name;
    }

    List<byte[]> written() {
        return values.stream().map(value -> Bytes.written(codec, value)).toList();
    }
}
