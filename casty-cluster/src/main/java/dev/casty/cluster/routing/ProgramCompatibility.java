package dev.casty.cluster.routing;

import dev.casty.cluster.membership.Peer;
import dev.casty.codec.CodecException;
import dev.casty.runtime.spec.ConstructorSignature;
import dev.casty.runtime.spec.EncodedArguments;
import dev.casty.runtime.spec.TypeIndex;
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
public final class ProgramCompatibility {
    /** Announced like a class, which versions without keyed actors ignore because they don't have it. */
    private static final String KEYED = "@keyed";
    /** Announced in the same way by the versions that answer admin requests. */
    private static final String ADMIN = "@admin";

    private final TypeIndex types;
    private final ConstructorsInUse own = new ConstructorsInUse();
    private final Set<Peer> announced = ConcurrentHashMap.newKeySet();
    private final Set<Peer> withKeyedActors = ConcurrentHashMap.newKeySet();
    private final Set<Peer> withAdmin = ConcurrentHashMap.newKeySet();
    private volatile @Nullable String incompatibility;

    public ProgramCompatibility(TypeIndex types) {
        this.types = types;
        own.add(ADMIN, "");
        if (!types.keys().isEmpty()) {
            own.add(KEYED, "");
        }
    }

    /** Records the constructor of an actor that was created here. */
    void recordCreated(EncodedSpec encoded) {
        own.add(encoded.type(), encoded.arguments().signature());
    }

    /** Writes this node's announcement. */
    public void write(ByteBuf out) {
        own.write(out);
    }

    /** Checks another node's announcement. */
    public void onAnnouncement(Peer from, ByteBuf announcement) {
        ConstructorsInUse.read(announcement).all().forEach((name, signatures) -> {
            if (name.equals(KEYED)) {
                withKeyedActors.add(from);
                return;
            } else if (name.equals(ADMIN)) {
                withAdmin.add(from);
                return;
            }
            var type = findType(name);
            if (type != null && !type.constructors().isEmpty() && incompatibility == null) {
                incompatibility = incompatibility(type, signatures);
            }
        });
        announced.add(from);
    }

    /** Records that another node differs in a setting that must be the same on all nodes. */
    public void recordMismatch(String reason) {
        if (incompatibility == null) {
            incompatibility = reason;
        }
    }

    /** Returns null if this program doesn't have the class. */
    private @Nullable ActorType<?, ?> findType(String name) {
        try {
            return types.require(name);
        } catch (CodecException e) {
            return null;
        }
    }

    private static @Nullable String incompatibility(ActorType<?, ?> type, Set<String> signatures) {
        for (var each : signatures) {
            if (ConstructorSignature.bestMatch(type.constructors(), ConstructorSignature.parse(each))
                    .isEmpty()) {
                return EncodedArguments.mismatchMessage(type.name(), each);
            }
        }
        boolean fitsRemote = type.constructors().stream()
                .anyMatch(each -> ConstructorSignature.bestMatch(signatures, ConstructorSignature.parse(each))
                        .isPresent());
        return fitsRemote
                ? null
                : "nodes of another version need " + signatures + " to create a " + type.name() + ", but no constructor"
                        + " on this node provides that. Keep these parameters until those nodes are gone";
    }

    /** Returns whether all the given nodes have sent their announcements. */
    public boolean hasHeardFrom(Collection<Peer> others) {
        return announced.containsAll(others);
    }

    /** Forgets a process that is permanently gone. */
    public void forget(Peer peer) {
        announced.remove(peer);
        withAdmin.remove(peer);
        withKeyedActors.remove(peer);
    }

    /** Returns a description of the first incompatibility found, and how to fix it. */
    public Optional<String> incompatibility() {
        return Optional.ofNullable(incompatibility);
    }

    /** Returns whether a peer's program has keyed classes, so that the peer answers queries for keys. */
    public boolean hasKeyedActors(Peer peer) {
        return withKeyedActors.contains(peer);
    }

    /** Returns false for a peer that would treat an admin request as malformed. */
    public boolean answersAdminRequests(Peer peer) {
        return withAdmin.contains(peer);
    }
}
