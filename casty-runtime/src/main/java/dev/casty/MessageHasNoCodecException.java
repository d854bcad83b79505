package dev.casty;

/**
 * A checked exception that turns a reminder with an unserializable message into a compile error. The generated
 * {@code remind} and {@code remindEvery} overloads for such a message declare it and always throw it, so catching it or
 * retrying does not help. Make the message a record of serializable types, or register a codec with
 * {@link dev.casty.annotation.EncodedBy}.
 *
 * @since 0.1.0
 */
public final class MessageHasNoCodecException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public MessageHasNoCodecException(String message) {
        super(message);
    }
}
