package dev.casty.runtime.durable;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects the changes that callbacks make to an instance whose fields may never be written, because it has been abandoned or a
 * transaction holds it. The replies of such callbacks must fail. Thread-safe.
 */
public final class WatchedInstance implements BooleanSupplier {
    final Object instance;
    private final Supplier<byte @Nullable []> encoder;
    private byte @Nullable [] encoding;
    private boolean isChanged;

    WatchedInstance(Object instance, Supplier<byte @Nullable []> encoder) {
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
    public <T> T ignoring(Supplier<T> code) {
        getAsBoolean();
        try {
            return code.get();
        } finally {
            synchronized (this) {
                encoding = encoder.get();
            }
        }
    }
}
