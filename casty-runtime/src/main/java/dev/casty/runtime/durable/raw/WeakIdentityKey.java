package dev.casty.runtime.durable.raw;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/** A map key that compares an object by identity without keeping it alive. */
public final class WeakIdentityKey extends WeakReference<Object> {
    private final int hash;

    public WeakIdentityKey(Object referent, @Nullable ReferenceQueue<Object> queue) {
        super(referent, queue);
        hash = System.identityHashCode(referent);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        var referent = get();
        return this == other || (referent != null && other instanceof WeakIdentityKey that && that.refersTo(referent));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
