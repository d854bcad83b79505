package dev.casty.codec;

/**
 * The serialization context of an actor system. The codecs of refs need it to convert between a ref and the address
 * that is written. The runtime implements this interface.
 *
 * @since 0.1.0
 */
public interface Surroundings {
    /** The context for data that belongs to no actor system. Refs can't be written or read with it. */
    Surroundings NONE = new Surroundings() {};
}
