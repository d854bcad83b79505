package dev.casty.codec;

/**
 * A pre-encoded map key, such as a field name. Immutable.
 *
 * @since 0.1.0
 */
public sealed interface Key permits EncodedKey {
    /** Creates a key with this name. */
    static Key of(String name) {
        return EncodedKey.of(name);
    }

    /** Returns the key's name. */
    String name();
}
