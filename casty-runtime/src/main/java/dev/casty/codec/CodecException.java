package dev.casty.codec;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a value can't be serialized or bytes can't be deserialized.
 *
 * <p>Don't retry, because the same value or bytes would fail again. The {@link Packer} or {@link Unpacker} is left in
 * the middle of a value and must not be used again.
 *
 * @since 0.1.0
 */
public class CodecException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public CodecException(String message) {
        super(message);
    }

    /** Creates an exception whose cause comes from a constructor or library that rejected the decoded value. */
    public CodecException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
