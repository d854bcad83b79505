package dev.casty.cluster.messaging;

import dev.casty.cluster.link.SentType;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;

/** A codec paired with the type description that the receiving node uses to check compatibility. */
record SentCodec(SentType type, Codec<Object> codec) implements Codec<Object> {
    @Override
    public void write(Packer out, Object value) {
        codec.write(out, value);
    }

    @Override
    public Object read(Unpacker in) {
        return codec.read(in);
    }
}
