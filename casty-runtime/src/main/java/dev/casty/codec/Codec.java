package dev.casty.codec;

/**
 * Serializes and deserializes the values of one type. The annotation processor generates codecs for messages, replies
 * and durable state, and {@link Codecs} provides those for JDK types. For any other type, such as a third-party class,
 * implement this interface and register it with {@link dev.casty.annotation.EncodedBy}.
 *
 * <p>An implementation must follow these rules:
 *
 * <ul>
 *   <li>{@link #write} writes exactly one MessagePack value, so several values must be wrapped in an array or a map.
 *       The value must not be nil, which {@link Packer#packNullable} uses to represent null.
 *   <li>{@link #read} consumes that whole value and nothing more.
 *   <li>Both methods call {@code enter()} and {@code leave()} around the contents of an array or a map, so that the
 *       nesting depth stays bounded.
 *   <li>The codec is stateless, because one instance is shared by all threads.
 * </ul>
 *
 * @param <T> the type of the values, which are never null
 * @since 0.1.0
 */
public interface Codec<T> {
    /**
     * Writes a value.
     *
     * @throws CodecException if the value can't be serialized
     */
    void write(Packer out, T value);

    /**
     * Reads a value. Treat the input as untrusted, and validate a length before you allocate memory for it. The lengths
     * that {@link Unpacker} reads from headers have already been checked against the remaining bytes.
     *
     * @throws CodecException if the input is not a valid encoding of a {@code T}
     */
    T read(Unpacker in);
}
