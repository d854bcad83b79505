package dev.casty.spi;

/**
 * An exception class that can be serialized for callers on other nodes.
 *
 * @param type the exception class
 * @param stableName the name that identifies the class between nodes
 * @param codec the codec for its instances
 * @since 0.1.0
 */
public record ExceptionType<E extends Throwable>(Class<E> type, String stableName, ExceptionCodec<E> codec) {}
