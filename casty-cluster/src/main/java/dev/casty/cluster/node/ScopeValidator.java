package dev.casty.cluster.node;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.shard.Shard;
import dev.casty.spi.ActorType;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at spawn that the actor and this node support the requested cluster scope, and falls back to the consistency
 * level {@code ONE} on a development node without founders. Thread-safe.
 */
final class ScopeValidator {
    private static final Logger LOG = LoggerFactory.getLogger(ScopeValidator.class);

    private final ClusterNode node;
    private final DefaultFounders founders;
    private final boolean isDevelopment;
    private final AtomicBoolean warned = new AtomicBoolean();

    /**
     * Creates the rules of one node.
     *
     * @param isDevelopment whether the node may fall back to {@code ONE} if it has no founders
     */
    ScopeValidator(ClusterNode node, DefaultFounders founders, boolean isDevelopment) {
        this.node = node;
        this.founders = founders;
        this.isDevelopment = isDevelopment;
    }

    /** Validates a spec, and returns the spec to spawn. */
    <R extends ActorRef> ActorSpec<R> validate(String name, ActorSpec<R> spec) {
        if (!(spec.scope() instanceof ClusterScope scope)) {
            throw new IllegalArgumentException(spec.scope() + " is not a cluster scope; see ClusterScope");
        }
        checkRole(spec.type(), scope);
        if (scope.isSingleton() && spec.passivateAfter().isPresent()) {
            throw new IllegalArgumentException(
                    "a singleton always runs, so it must not be passivated: leave passivateAfter out of its spec");
        }
        if (scope.passivateAfter().or(spec::passivateAfter).isPresent() && !spec.durable()) {
            throw new IllegalArgumentException(spec.type().name()
                    + " has no durable state to be reactivated from: annotate the class with @Durable, or"
                    + " leave passivateAfter out");
        }
        if (node.mode().sharesJournal() && (spec.durable() || scope.isSingleton())) {
            return validateShared(spec, scope);
        }
        if (scope.replicas() > 1) {
            return validateReplicated(spec, scope);
        }
        if (node.wiring().hosts(spec.type())) {
            node.local().checkSpec(ActorPaths.pathOf(name), spec);
        }
        return spec;
    }

    private void checkRole(ActorType<?, ?> type, ClusterScope scope) {
        if (scope.isSingleton() && !type.role().equals(ActorType.MAIN_ROLE)) {
            throw new IllegalArgumentException(type.name() + " has the role " + type.role() + ", but singletons run on"
                    + " the nodes with the role main: use ClusterScope.cluster(), or make the class @Keyed");
        } else if (scope.isPinned() && !node.wiring().hosts(type)) {
            throw new IllegalStateException(type.name() + " needs the role " + type.role() + ", which " + node.id()
                    + " lacks, so it can't be pinned to this node: leave onThisNode() out");
        }
    }

    /** The state is stored once, regardless of the scope's replica count, and any node can resume from it. */
    private static <R extends ActorRef> ActorSpec<R> validateShared(ActorSpec<R> spec, ClusterScope scope) {
        if (scope.isPinned()) {
            throw new IllegalArgumentException(spec.type().name()
                    + " is @Durable, and the nodes share one journal, so it can't be pinned to a node: leave"
                    + " onThisNode() out, or spawn it with .durable(false)");
        }
        return spec;
    }

    /**
     * Makes a durable actor without a scope a clustered one if the journal is shared. The journal has one state for the
     * name, so a program that was written for a single process needs no change.
     */
    <R extends ActorRef> ActorSpec<R> withImpliedScope(ActorSpec<R> spec) {
        return spec.scope() == null && spec.durable() && node.mode().sharesJournal()
                ? spec.scope(ClusterScope.cluster())
                : spec;
    }

    private <R extends ActorRef> ActorSpec<R> validateReplicated(ActorSpec<R> spec, ClusterScope scope) {
        if (!spec.durable() && !scope.isSingleton()) {
            throw new IllegalArgumentException(spec.type().name()
                    + " has no durable state to replicate: annotate the class with @Durable, or leave replicas("
                    + scope.replicas() + ") out");
        }
        if (scope.replicas() > Shard.MAX_REPLICAS) {
            throw new IllegalArgumentException(
                    "replicas must be at most " + Shard.MAX_REPLICAS + ", but was " + scope.replicas());
        }
        if (scope.consistency() == Consistency.ONE || node.wiring().sharding.owners() != null || founders.bootstrap()) {
            return spec;
        }
        if (isDevelopment && !scope.isSingleton()) {
            return withoutFounders(spec, scope);
        }
        throw new IllegalStateException(spec.type().name() + " with " + scope
                + " needs founders to agree on its owner: "
                + (founders.lacksJournal()
                        ? "this node is one of them, so it needs a journal, as with journal(FileJournal.at(path))"
                        : "name one to five permanent nodes, the same on all nodes, as with"
                                + " ClusterConfig.lan().founders(\"node-1:7100\", \"node-2:7100\","
                                + " \"node-3:7100\"), or several seeds"));
    }

    /** Returns the scope in which this node stores actors that ask for a replicated one. Starts no bootstrap. */
    ClusterScope effective(ClusterScope scope) {
        return isDevelopment && node.wiring().sharding.owners() == null ? scope.consistency(Consistency.ONE) : scope;
    }

    /** Falls back to {@code ONE}, which needs no majority and so stays safe whichever nodes this one meets later. */
    private <R extends ActorRef> ActorSpec<R> withoutFounders(ActorSpec<R> spec, ClusterScope scope) {
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "{} is a development node without founders, so {} with {} is replicated to the available nodes with"
                            + " consistency ONE. Give all nodes the same seeds, at least two, to get {}",
                    node.id(),
                    spec.type().name(),
                    scope,
                    scope.consistency());
        }
        return spec.scope(scope.consistency(Consistency.ONE));
    }
}
