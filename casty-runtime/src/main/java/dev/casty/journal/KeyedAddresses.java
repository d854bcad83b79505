package dev.casty.journal;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.Recipient;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.KeyType;
import dev.casty.spi.Protocol;
import dev.casty.spi.Target;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serializes refs to keyed actors by name, and rejects all others, which only a running system can resolve. */
final class KeyedAddresses implements Addresses {
    private final ActorSystem system;
    private @Nullable TypeIndex types;

    KeyedAddresses(ActorSystem system) {
        this.system = system;
    }

    String nameOf(GeneratedRef ref) {
        return nameOf(ref.target(), Stream.ofNullable(ref.actorType().key()));
    }

    /** Compares targets, because a child or an actor in another scope may have the name of a key too. */
    private String nameOf(Target actor, Stream<KeyType<?>> candidates) {
        var name = actor.path().substring(actor.path().lastIndexOf('/') + 1);
        if (candidates.noneMatch(key ->
                key.parse(name) != null && resolve(key.type(), name).target().equals(actor))) {
            throw new CodecException(
                    actor.path() + " must be a @Keyed actor of this system, as returned by its ref's of(system, key)");
        }
        return name;
    }

    GeneratedRef resolve(String stableName, String name) {
        return resolve(types().require(stableName), name);
    }

    private GeneratedRef resolve(ActorType<?, ?> type, String name) {
        var key = type.key();
        if (key == null || key.parse(name) == null) {
            throw new CodecException(type.name() + " has no key with the name '" + name + "'");
        }
        return GeneratedRef.of(key.ref(system, name));
    }

    private synchronized TypeIndex types() {
        if (types == null) {
            types = TypeIndex.load();
        }
        return types;
    }

    @Override
    public void packActor(Packer out, Target actor) {
        out.packString(nameOf(actor, types().keys().stream()));
    }

    @Override
    public Target unpackActor(Unpacker in, ActorType<?, ?> type) {
        return resolve(type, in.unpackString()).target();
    }

    @Override
    public void packAnyActor(Packer out, ActorRef actor) {
        var ref = GeneratedRef.of(actor);
        out.packArrayHeader(2);
        out.packString(ref.actorType().stableName());
        out.packString(nameOf(ref));
    }

    @Override
    public GeneratedRef unpackAnyActor(Unpacker in) {
        if (in.unpackArrayHeader() != 2) {
            throw new CodecException("expected an actor's type and its name");
        }
        return resolve(in.unpackString(), in.unpackString());
    }

    @Override
    public void packRecipient(Packer out, Recipient<?> recipient, Protocol protocol) {
        var ref = GeneratedRef.behind(recipient);
        if (ref == null) {
            throw new CodecException("a recipient must be a @Keyed actor, but was a "
                    + recipient.getClass().getName());
        }
        packAnyActor(out, ref);
    }

    @Override
    public Recipient<?> unpackRecipient(Unpacker in, Protocol protocol) {
        return unpackAnyActor(in).anyRecipient();
    }
}
