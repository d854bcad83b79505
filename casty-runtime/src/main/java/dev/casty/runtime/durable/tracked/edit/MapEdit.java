package dev.casty.runtime.durable.tracked.edit;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;

/** One recorded modification of a tracked map. */
public sealed interface MapEdit<K, V> extends Edit<MapEdit.EntryCodec<K, V>> {
    int PUT = 1;
    int REMOVE = 2;

    /** The codecs for a map's keys and values. */
    interface EntryCodec<K, V> {
        Codec<K> keyCodec();

        Codec<V> valueCodec();
    }

    record Put<K, V>(K key, V value) implements MapEdit<K, V> {
        @Override
        public int length() {
            return 3;
        }

        @Override
        public void write(Packer out, EntryCodec<K, V> codec) {
            out.packInt(PUT);
            out.packNullable(key, codec.keyCodec());
            out.packNullable(value, codec.valueCodec());
        }
    }

    record Remove<K, V>(K key) implements MapEdit<K, V> {
        @Override
        public int length() {
            return 2;
        }

        @Override
        public void write(Packer out, EntryCodec<K, V> codec) {
            out.packInt(REMOVE);
            out.packNullable(key, codec.keyCodec());
        }
    }
}
