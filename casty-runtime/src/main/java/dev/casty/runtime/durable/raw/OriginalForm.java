package dev.casty.runtime.durable.raw;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a message that was decoded without its unknown components. A message that is stored again, because
 * it is stashed, forwarded or scheduled, gets those components back.
 *
 * <p>The form is remembered for as long as the message is reachable. It belongs to the instance, because an equal message
 * that a handler has created never had those components.
 *
 * @param signature the signature of the release that wrote the message
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record OriginalForm(byte[] bytes, String signature, UnknownComponents components) {
    private static final Map<WeakIdentityKey, OriginalForm> FORMS = new ConcurrentHashMap<>();
    private static final ReferenceQueue<Object> UNREACHABLE = new ReferenceQueue<>();

    static void remember(Object message, byte[] bytes, String signature, UnknownComponents components) {
        forgetUnreachable();
        FORMS.put(new WeakIdentityKey(message, UNREACHABLE), new OriginalForm(bytes, signature, components));
    }

    /** Returns null if the message has no unknown component. Thread-safe. */
    public static @Nullable OriginalForm of(Object message) {
        if (FORMS.isEmpty()) {
            return null;
        }
        forgetUnreachable();
        return FORMS.get(new WeakIdentityKey(message, null));
    }

    private static void forgetUnreachable() {
        for (Reference<?> each = UNREACHABLE.poll(); each != null; each = UNREACHABLE.poll()) {
            FORMS.remove((WeakIdentityKey) each);
        }
    }

    /** Returns the name of one of the unknown components. */
    public String component() {
        return String.valueOf(components.find(bytes));
    }

    /**
     * Adds the unknown components to this release's encoding of the message. The result has the {@link #signature}.
     *
     * @throws dev.casty.codec.CodecException if the message has changed, so that one of them would be lost
     */
    public byte[] carryInto(byte[] encoded) {
        return components.carry(bytes, encoded, false);
    }
}
