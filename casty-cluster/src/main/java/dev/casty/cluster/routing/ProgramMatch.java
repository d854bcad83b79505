package dev.casty.cluster.routing;

import dev.casty.cluster.membership.Peer;
import dev.casty.codec.CodecException;
import dev.casty.runtime.host.Constructor;
import dev.casty.runtime.host.SentArguments;
import dev.casty.runtime.host.TypeIndex;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether this node and nodes with other versions of the program can create each other's clustered actors. Each
 * node announces the constructors that it has used, except for nodes on older Casty versions. Thread-safe.
 */
public final class ProgramMatch {
    private final TypeIndex types;
    private final ConstructorsInUse own = new ConstructorsInUse();
    private final Set<Peer> heard = ConcurrentHashMap.newKeySet();
    private volatile @Nullable String misfit;

    public ProgramMatch(TypeIndex types) {
        this.types = types;
    }

    /** Records the constructor of an actor that was created here. */
    void made(EncodedSpec encoded) {
        own.add(encoded.type(), encoded.arguments().signature());
    }

    /** Writes this node's announcement. */
    public void write(ByteBuf out) {
        own.write(out);
    }

    /** Checks another node's announcement. */
    public void heard(Peer from, ByteBuf told) {
        ConstructorsInUse.read(told).all().forEach((name, signatures) -> {
            var type = known(name);
            if (type != null && !type.constructors().isEmpty() && misfit == null) {
                misfit = misfit(type, signatures);
            }
        });
        heard.add(from);
    }

    /** Records that another node differs in a setting that must be the same on all nodes. */
    public void differs(String why) {
        if (misfit == null) {
            misfit = why;
        }
    }

    /** Returns null if this program doesn't have the class. */
    private @Nullable ActorType<?, ?> known(String name) {
        try {
            return types.require(name);
        } catch (CodecException e) {
            return null;
        }
    }

    private static @Nullable String misfit(ActorType<?, ?> type, Set<String> signatures) {
        for (var each : signatures) {
            if (Constructor.best(type.constructors(), Constructor.parse(each)).isEmpty()) {
                return SentArguments.misfit(type.name(), each);
            }
        }
        boolean fitsThere = type.constructors().stream()
                .anyMatch(each ->
                        Constructor.best(signatures, Constructor.parse(each)).isPresent());
        return fitsThere
                ? null
                : "nodes of another version need " + signatures + " to create a " + type.name() + ", but no constructor"
                        + " on this node provides that. Keep these parameters until those nodes are gone";
    }

    /** Returns whether all the given nodes have sent their announcements. */
    public boolean hasHeardFrom(Collection<Peer> others) {
        return heard.containsAll(others);
    }

    /** Forgets a process that is permanently gone. */
    public void forget(Peer peer) {
        heard.remove(peer);
    }

    /** Returns a description of the first incompatibility found, and how to fix it. */
    public Optional<String> misfit() {
        return Optional.ofNullable(misfit);
    }
}
