package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;

/**
 * Supports the copies that serialization libraries make of a wrapper. Jackson's default typing and Kryo store the class
 * name of a collection, and later fill an instance that they create with its no-argument constructor. Such a copy wraps
 * an ordinary collection and belongs to no actor, so its log starts overflowed and records nothing.
 *
 * <p>Each class that an actor can hand out in place of a JDK collection must therefore:
 *
 * <ul>
 *   <li>keep its name, which applications have in their caches
 *   <li>not be final, because Jackson omits the name of a final class at the top level, and then can't read the value
 *   <li>have a no-argument constructor. It must not be public, or Kryo calls it from a class that has no access
 *   <li>be in a package that the module opens
 * </ul>
 */
final class ForeignCopy {
    private ForeignCopy() {}

    /** Returns a placeholder. An actor that stores the copy encodes it with the field's codec. */
    static <T> Codec<T> codec() {
        return new Codec<>() {
            @Override
            public void write(Packer out, T value) {
                throw unowned();
            }

            @Override
            public T read(Unpacker in) {
                throw unowned();
            }
        };
    }

    private static IllegalStateException unowned() {
        return new IllegalStateException("a copy of a tracked collection has no codec, because no actor owns it");
    }
}
