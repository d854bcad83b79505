package dev.casty.runtime.cell.spawn;

import dev.casty.ActorSpec;
import dev.casty.Provisions;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.spi.ActorType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates the name and spec of an actor before it is spawned. */
public final class SpawnRules {
    private static final int MAX_NAME_LENGTH = 255;

    private SpawnRules() {}

    /** The resources of an actor system that a spec may require. */
    public interface Resources {
        /** Returns the journal that stores the durable actor at this path, or null if there is none. */
        @Nullable
        OpenJournal journal(String path);

        /** Returns the bindings for {@code @Provided} constructor parameters. */
        default Provisions provisions() {
            return Provisions.none();
        }

        /** Returns whether this process has a role. Only a cluster node may lack one. */
        default boolean hasRole(String role) {
            return true;
        }

        /** Throws if the storage can't support the view or the event log of a durable class. */
        default void admit(ActorType<?, ?> type) {}
    }

    /** Rejects a name that can't be part of a path. */
    public static void checkName(String name) {
        Objects.requireNonNull(name, "name");
        if (name.isEmpty()) {
            throw new IllegalArgumentException(
                    "an actor's name must not be empty; omit the name to have one generated");
        }
        if (name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "an actor's name must have at most " + MAX_NAME_LENGTH + " characters, but had " + name.length());
        }
        if (name.charAt(0) == '$' || name.indexOf('/') >= 0) {
            throw new IllegalArgumentException("an actor's name must not contain '/', which separates the names in a"
                    + " path, or start with '$', which is reserved for generated names, but was '" + name + "'");
        }
        checkSurrogates(name);
    }

    /** An unpaired surrogate can't be encoded, so names that differ only in it would share one state. */
    private static void checkSurrogates(String name) {
        for (int at = 0; at < name.length(); ) {
            int character = name.codePointAt(at);
            if (Character.getType(character) == Character.SURROGATE) {
                throw new IllegalArgumentException("an actor's name must be valid Unicode, but '" + name
                        + "' has an unpaired surrogate at index " + at + ". Was the string truncated there?");
            }
            at += Character.charCount(character);
        }
    }

    /** Rejects the options that only a top-level actor may have. */
    public static void checkChild(ActorSpec<?> spec) {
        if (Objects.requireNonNull(spec, "spec").scope() != null) {
            throw new IllegalArgumentException("a child runs on its parent's node and must not have a scope: spawn "
                    + spec.type().name() + " with ctx.system().actor(name, spec), or without its scope "
                    + spec.scope());
        }
        if (spec.passivateAfter().isPresent()) {
            throw new IllegalArgumentException("a child can't be passivated separately from its parent: spawn "
                    + spec.type().name() + " with ctx.system().actor(name, spec), or remove passivateAfter");
        }
    }

    /** Rejects a spec that requires a cluster. */
    public static void checkLocal(ActorSpec<?> spec) {
        if (Objects.requireNonNull(spec, "spec").scope() != null) {
            throw new IllegalStateException("the spec of " + spec.type().name() + " has the scope " + spec.scope()
                    + ", but this system is not part of a cluster: start a ClusterSystem, and spawn the actor with"
                    + " its actor(name, spec)");
        }
    }

    /**
     * Rejects a spec whose dependencies are not provided, or whose durable state could not be stored.
     *
     * @param named whether the actor and all its ancestors have explicit names
     * @param path the actor's path, or the part of it that is already known
     */
    public static void checkSpec(ActorSpec<?> spec, boolean named, String path, Resources resources) {
        checkRole(Objects.requireNonNull(spec, "spec").type(), resources);
        checkProvided(spec, resources);
        if (!spec.durable()) {
            checkNotPassivating(spec);
            return;
        }
        var name = spec.type().name();
        if (resources.journal(path) == null) {
            throw new IllegalStateException(name + " is @Durable, but the system has no journal: configure one with"
                    + " ActorSystem.builder().journal(FileJournal.at(path)) or, for a cluster node, with"
                    + " ClusterConfig.lan().journal(FileJournal.at(path)), or spawn the actor with"
                    + " .durable(false). In Spring Boot, set casty.journal to a directory, or set"
                    + " casty.postgres.enabled to true. In a cluster, a shared journal stores only keyed actors,"
                    + " actors with a ClusterScope, and their descendants");
        }
        resources.admit(spec.type());
        if (!named) {
            throw new IllegalArgumentException(name + " is @Durable, and its state is stored under its path: spawn it"
                    + " and all its ancestors with actor(name, spec), or spawn it with .durable(false)");
        }
    }

    /** A class that declares no role may be a local actor anywhere, such as the child of one that has a role. */
    private static void checkRole(ActorType<?, ?> type, Resources resources) {
        var role = type.role();
        if (!role.equals(ActorType.MAIN_ROLE) && !resources.hasRole(role)) {
            throw new IllegalStateException(type.name() + " needs the role " + role + ", which this node lacks: make"
                    + " it @Keyed, or spawn it with ClusterScope.cluster(), so that the cluster places it");
        }
    }

    private static void checkProvided(ActorSpec<?> spec, Resources resources) {
        for (var each : spec.factory().requirements()) {
            spec.factory().bindings(resources.provisions()).flaw(each).ifPresent(flaw -> {
                throw new IllegalArgumentException(flaw);
            });
        }
    }

    private static void checkNotPassivating(ActorSpec<?> spec) {
        if (spec.passivateAfter().isPresent() && spec.type().key() == null) {
            throw new IllegalArgumentException(
                    spec.type().name() + " is not durable, so passivation would lose its state: annotate the class with"
                            + " @Durable, or remove passivateAfter");
        }
    }

    /** Rejects a spec if the name already belongs to an actor of another class. */
    public static void checkClass(HostedActor existing, ActorSpec<?> spec) {
        var requested = spec.type();
        if (existing.actorType().standsFor() != requested.standsFor()) {
            throw new IllegalArgumentException(
                    existing.path() + " is a " + existing.actorType().name() + ", not a " + requested.name()
                            + ": two actors can't have the same name; choose another");
        }
    }
}
