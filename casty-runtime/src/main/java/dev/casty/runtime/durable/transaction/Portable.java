package dev.casty.runtime.durable.transaction;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value that is encoded only if it leaves the node. Only its sender and its receiver know the actor's class, so a node that
 * forwards it passes the bytes on. Confined to the thread that has its message.
 */
final class Portable<T> {
    private final @Nullable T value;
    private final @Nullable Function<T, byte[]> encoder;
    private byte @Nullable [] bytes;

    Portable(T value, Function<T, byte[]> encoder) {
        this.value = value;
        this.encoder = encoder;
    }

    Portable(byte[] bytes) {
        value = null;
        encoder = null;
        this.bytes = bytes;
    }

    T value(Function<byte[], T> decoder) {
        return value == null ? decoder.apply(bytes()) : value;
    }

    byte[] bytes() {
        if (bytes == null) {
            bytes = Objects.requireNonNull(encoder, "encoder").apply(Objects.requireNonNull(value, "value"));
        }
        return bytes;
    }
}
