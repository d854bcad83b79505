package dev.casty.cluster.routing;

import dev.casty.cluster.membership.Peer;
import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.host.OtherRelease;
import dev.casty.runtime.durable.spec.ConstructorSignature;
import dev.casty.runtime.durable.spec.EncodedArguments;
import dev.casty.runtime.durable.spec.Release;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether this node and nodes with other versions of the program can create each other's clustered actors. Each
 * node announces the constructors that it has used. Thread-safe.
 */
public final class ProgramCompatibility {
    /** Announced like a class, with the names of all classes in place of signatures.  */
    private static final String CLASSES = "@classes";

    private static final int CLASSES_PER_SIGNATURE = 100;

    /** Announced in the same way, with the lines of the {@link Release}. Signatures have no order, so the parts are numbered. */
    private static final String RELEASE = "@release";

    private static final int PART_LENGTH = 60_000;

    /** Announced in the same way, with one signature that describes the node's {@code keyedScope}. */
    private static final String KEYED_SCOPE = "@keyedScope";

    private final TypeIndex types;
    private final List<String> classes;

    /** The classes that each peer has announced. */
    private final Map<Peer, Set<String>> peerClasses = new ConcurrentHashMap<>();

    /** The announced releases that differ from this node's. */
    private final Map<Peer, OtherRelease> peerReleases = new ConcurrentHashMap<>();

    private final ConstructorsInUse own = new ConstructorsInUse();
    private final Set<Peer> announced = ConcurrentHashMap.newKeySet();
    private volatile @Nullable String incompatibility;
    private volatile boolean acceptsAnyApplication;
    private volatile boolean isJoining;
    private volatile BiConsumer<Peer, String> keyedScopeListener = (peer, text) -> {};

    public ProgramCompatibility(TypeIndex types) {
        this.types = types;
        classes = types.applicationClasses();
        for (int from = 0; from < classes.size(); from += CLASSES_PER_SIGNATURE) {
            own.add(
                    CLASSES,
                    String.join("\n", classes.subList(from, Math.min(classes.size(), from + CLASSES_PER_SIGNATURE))));
        }
        var release = String.join("\n", Release.of(types).lines());
        for (int from = 0; from < release.length(); from += PART_LENGTH) {
            char number = (char) ('0' + from / PART_LENGTH);
            own.add(RELEASE, number + release.substring(from, Math.min(release.length(), from + PART_LENGTH)));
        }
    }

    /** See {@link TypeIndex#identifyingClasses}. */
    public List<String> identifyingClasses() {
        return acceptsAnyApplication ? List.of() : types.identifyingClasses();
    }

    /** Makes this node regard every peer as part of its application. Call before the node starts. */
    public void acceptAnyApplication() {
        acceptsAnyApplication = true;
    }

    /** Returns the classes that a peer lacks, among those whose actors this node may ask it to run. */
    public List<String> missingOn(Peer peer) {
        var theirs = peerClasses.get(peer);
        return theirs == null
                ? List.of()
                : classes.stream()
                        .filter(each -> !theirs.contains(each))
                        .filter(each -> own.all().containsKey(each) || isKeyed(each))
                        .toList();
    }

    private boolean isKeyed(String name) {
        var type = findType(name);
        return type != null && type.key() != null;
    }

    /** Records the constructor of an actor that was created here. */
    void recordCreated(EncodedSpec encoded) {
        own.add(encoded.type(), encoded.arguments().signature());
    }

    /** Writes this node's announcement. */
    public void write(ByteBuf out) {
        own.write(out);
    }

    /** Sets the description of this node's {@code keyedScope} for all further announcements. */
    public void setKeyedScope(String text) {
        own.set(KEYED_SCOPE, text);
    }

    /** Sets the callback for each such description from a peer. It runs on the event loop. */
    public void whenKeyedScopeIsAnnounced(BiConsumer<Peer, String> listener) {
        keyedScopeListener = listener;
    }

    /** Checks another node's announcement. */
    public void onAnnouncement(Peer from, ConstructorsInUse announcement) {
        announcement.all().forEach((name, signatures) -> {
            if (name.equals(CLASSES)) {
                peerClasses.put(
                        from, signatures.stream().flatMap(String::lines).collect(Collectors.toUnmodifiableSet()));
                return;
            } else if (name.equals(RELEASE)) {
                recordRelease(from, signatures);
                return;
            } else if (name.equals(KEYED_SCOPE)) {
                signatures.forEach(each -> keyedScopeListener.accept(from, each));
                return;
            }
            var type = findType(name);
            if (type != null && !type.constructors().isEmpty() && incompatibility == null) {
                incompatibility = incompatibility(type, signatures);
            }
        });
        announced.add(from);
    }

    private void recordRelease(Peer from, Set<String> parts) {
        if (!parts.equals(own.all().get(RELEASE))) {
            var text = parts.stream()
                    .sorted()
                    .map(each -> each.substring(Math.min(1, each.length())))
                    .collect(Collectors.joining());
            peerReleases.put(from, Release.parse(text.lines().toList()));
        }
    }

    /** While a node joins, it may already run actors, but doesn't know all announcements. */
    public void setJoining(boolean on) {
        isJoining = on;
    }

    /** Returns the releases of the running peers, if they differ from this node's. */
    public List<OtherRelease> otherReleases(Predicate<Peer> isRunning) {
        return isJoining
                ? List.of(OtherRelease.UNKNOWN)
                : peerReleases.entrySet().stream()
                        .filter(each -> isRunning.test(each.getKey()))
                        .map(Map.Entry::getValue)
                        .toList();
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
        } catch (CodecException _) {
            return null;
        }
    }

    private static @Nullable String incompatibility(ActorType<?, ?> type, Set<String> signatures) {
        for (var each : signatures) {
            if (!accepts(type, type.constructors(), each)) {
                return EncodedArguments.mismatchMessage(type.name(), each);
            }
        }
        boolean fitsRemote = type.constructors().stream().anyMatch(each -> accepts(type, signatures, each));
        return fitsRemote
                ? null
                : "nodes of another version need " + signatures + " to create a " + type.name() + ", but no constructor"
                        + " on this node provides that. Keep these parameters until those nodes are gone";
    }

    /** Returns whether one of the constructors takes these arguments. The parts of a key also match by position. */
    private static boolean accepts(ActorType<?, ?> type, Collection<String> constructors, String signature) {
        var sent = ConstructorSignature.parse(signature);
        return ConstructorSignature.bestMatch(constructors, sent).isPresent()
                || (type.key() != null && sent.renamedIn(constructors).isPresent());
    }

    /** Returns whether all the given nodes have sent their announcements. */
    public boolean hasHeardFrom(Collection<Peer> others) {
        return announced.containsAll(others);
    }

    /** Forgets a process that is permanently gone. */
    public void forget(Peer peer) {
        announced.remove(peer);
        peerClasses.remove(peer);
        peerReleases.remove(peer);
    }

    /** Returns a description of the first incompatibility found, and how to fix it. */
    public Optional<String> incompatibility() {
        return Optional.ofNullable(incompatibility);
    }
}
