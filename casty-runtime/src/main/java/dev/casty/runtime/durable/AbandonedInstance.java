package dev.casty.runtime.durable;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An instance whose fields are no longer written, although a callback that still has to reply refers to it. If that changes
 * the fields, its reply must fail. Thread-safe.
 */
final class AbandonedInstance implements BooleanSupplier {
    final Object instance;
    private final Supplier<byte @Nullable []> encoder;
    private byte @Nullable [] encoding;
    private boolean isChanged;

    AbandonedInstance(Object instance, Supplier<byte @Nullable []> encoder) {
        this.instance = instance;
        this.encoder = encoder;
        encoding = encoder.get();
    }

    /** Returns whether the instance has been changed. */
    @Override
    public synchronized boolean getAsBoolean() {
        isChanged = isChanged || !Arrays.equals(encoding, encoder.get());
        return isChanged;
    }

    /** Runs code whose own changes don't count, because no reply depends on them. */
    void ignoring(Runnable code) {
        getAsBoolean();
        try {
            code.run();
        } finally {
            synchronized (this) {
                encoding = encoder.get();
            }
        }
    }
}
