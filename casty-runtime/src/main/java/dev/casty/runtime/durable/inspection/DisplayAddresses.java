package dev.casty.runtime.durable.inspection;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Protocol;
import dev.casty.spi.Target;

/** Serializes refs as plain paths for display. They can't be read back, so inspecting a ref has no side effects. */
enum DisplayAddresses implements Addresses {
    INSTANCE;

    @Override
    public void packActor(Packer out, Target actor) {
        out.packString(actor.path());
    }

    @Override
    public void packAnyActor(Packer out, ActorRef actor) {
        out.packString(actor.path());
    }

    @Override
    public void packRecipient(Packer out, Recipient<?> recipient, Protocol protocol) {
        var ref = GeneratedRef.behind(recipient);
        out.packString(ref == null ? "an asker" : ref.path());
    }

    @Override
    public Target unpackActor(Unpacker in, ActorType<?, ?> type) {
        throw unreadable();
    }

    @Override
    public ActorRef unpackAnyActor(Unpacker in) {
        throw unreadable();
    }

    @Override
    public Recipient<?> unpackRecipient(Unpacker in, Protocol protocol) {
        throw unreadable();
    }

    private static CodecException unreadable() {
        return new CodecException("a ref that was serialized for display can't be deserialized");
    }
}
