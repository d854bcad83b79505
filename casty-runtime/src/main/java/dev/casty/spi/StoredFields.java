package dev.casty.spi;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.function.Consumer;

/**
 * The encoded fields of a state that is being migrated, by their stable names. Not thread-safe.
 *
 * @since 0.1.0
 */
public interface StoredFields {
    /** Returns whether the state contains a field. */
    boolean has(String field);

    /** Notes that a migration gets null or zero for a field that the state lacks, without having declared a default. */
    default void reportMissing(String field) {}

    /**
     * Removes a field from the state, and returns a reader for its value.
     *
     * @param signature the {@linkplain StateType#signature signature} of the type that the caller will read
     * @throws dev.casty.codec.CodecException if the value can't be read as that type
     */
    Unpacker take(String field, String signature);

    /**
     * Like {@link #take(String, String)}, for a collection that may have been stored as a series of edits.
     *
     * @param codecs passes the codecs of the collection's elements to the matching method of the recorder
     */
    Unpacker take(String field, String signature, Consumer<Recorder> codecs);

    /** Adds a field to the state, replacing any field with the same name. */
    void put(String field, String signature, Consumer<Packer> value);

    /**
     * Like {@link #put(String, String, Consumer)}, for a value with collections whose order is significant.
     *
     * @param orders a letter for each array, collection and map in the signature: {@code o} if it is ordered, otherwise
     *     {@code u}
     */
    default void put(String field, String signature, String orders, Consumer<Packer> value) {
        put(field, signature, value);
    }
}
