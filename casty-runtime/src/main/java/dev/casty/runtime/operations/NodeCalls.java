package dev.casty.runtime.operations;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.operations.AdminWire.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends a request to several nodes, which may include this one, and collects their answers. Thread-safe. */
record NodeCalls(
        String self, NodeOperations local, @Nullable SystemHost host, AsyncSteps steps) {
    /** A call waits this much longer than the node does, so that the node can name the cause itself. */
    static final long MARGIN_MILLIS = 1_000;

    private static final long TIMEOUT_MILLIS = ActorAccess.JOURNAL_MILLIS + MARGIN_MILLIS;

    private static final int MAX_LISTINGS = 3;

    /** The answers and the reasons for missing answers, by node. */
    record Answers(Map<String, Unpacker> bodies, Map<String, String> failures) {
        /** Consumes the next list of each answer, and returns the items of all nodes. */
        <T> List<T> readLists(Function<Unpacker, T> reader) {
            return bodies.values().stream()
                    .flatMap(in -> AdminWire.readList(in, reader).stream())
                    .toList();
        }

        List<String> gaps() {
            return failures.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue())
                    .toList();
        }
    }

    /** The shards of each node that answers, and the reasons why those nodes don't own all actors. */
    record Owners(Map<String, Set<String>> shards, List<String> gaps) {
        List<String> nodes() {
            return List.copyOf(shards.keySet());
        }

        /** Returns whether each node still owns the shards that it had at an earlier moment. */
        boolean haveKept(Owners earlier) {
            return earlier.shards.entrySet().stream()
                    .allMatch(
                            each -> shards.getOrDefault(each.getKey(), Set.of()).containsAll(each.getValue()));
        }
    }

    List<String> all() {
        return Stream.concat(Stream.of(self), host == null ? Stream.empty() : host.adminChannel().others().stream())
                .distinct()
                .toList();
    }

    /** Returns the nodes on which these actors may run. */
    List<String> nodesOf(List<String> paths) {
        return paths.stream().allMatch(each -> each.startsWith("/")) ? List.of(self) : all();
    }

    CompletableFuture<Answers> send(Collection<String> nodes, Call call, Consumer<Packer> arguments) {
        return send(nodes, call, arguments, TIMEOUT_MILLIS);
    }

    CompletableFuture<Answers> send(
            Collection<String> nodes, Call call, Consumer<Packer> arguments, long timeoutMillis) {
        var request = AdminWire.encode(out -> {
            out.packString(call.name());
            arguments.accept(out);
        });
        var answers = new Answers(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        return AsyncSteps.forAll(
                        nodes,
                        node -> send(node, request, timeoutMillis).handle((body, failure) -> {
                            if (failure == null) {
                                answers.bodies().put(node, AdminWire.reader(body));
                            } else {
                                answers.failures().put(node, AsyncSteps.reason(failure));
                            }
                            return true;
                        }))
                .thenApply(_ -> answers);
    }

    private CompletableFuture<byte[]> send(String node, byte[] request, long timeoutMillis) {
        return steps.within(
                timeoutMillis,
                "the node",
                host == null || node.equals(self)
                        ? local.answer(request)
                        : host.adminChannel().send(node, request));
    }

    /** Ensures that each shard with states has an owner. After a failure, an idle shard has none until it is used. */
    CompletableFuture<Owners> findOwners() {
        return findOwners(all(), Set.of());
    }

    private CompletableFuture<Owners> findOwners(Collection<String> nodes, Set<String> toClaim) {
        return send(nodes, Call.SHARDS, out -> AdminWire.writeStrings(out, toClaim))
                .thenCompose(answers -> {
                    var unowned = new TreeSet<>(answers.readLists(Unpacker::unpackString));
                    var shards = new TreeMap<String, Set<String>>();
                    answers.bodies().forEach((node, in) -> shards.put(node, Set.copyOf(AdminWire.readStrings(in))));
                    shards.values().forEach(unowned::removeAll);
                    var gaps = new ArrayList<>(answers.gaps());
                    if (!unowned.isEmpty() && toClaim.isEmpty() && gaps.isEmpty()) {
                        return findOwners(nodes, unowned);
                    } else if (!unowned.isEmpty()) {
                        gaps.add(unowned.size() + " shards have no owner that answers, so their actors are left out");
                    }
                    return CompletableFuture.completedFuture(new Owners(shards, gaps));
                });
    }

    CompletableFuture<EffectMatches> effects(EffectQuery query) {
        return findOwners().thenCompose(owners -> effects(query, owners, 1));
    }

    /** A moving shard may be in no node's answer, or in two, so the listing counts only if none has moved. */
    private CompletableFuture<EffectMatches> effects(EffectQuery query, Owners owners, int attempt) {
        return send(owners.nodes(), Call.EFFECTS, query::write).thenCompose(answers -> {
            var matches = new EffectMatches(query);
            answers.bodies().forEach(matches::merge);
            matches.gaps.addAll(owners.gaps());
            matches.gaps.addAll(answers.gaps());
            if (host == null || !matches.gaps.isEmpty()) {
                return CompletableFuture.completedFuture(matches);
            }
            return findOwners().thenCompose(later -> {
                if (!later.haveKept(owners) && attempt < MAX_LISTINGS) {
                    return effects(query, later, attempt + 1);
                } else if (!later.haveKept(owners)) {
                    matches.gaps.add("shards are moving between nodes, so their actors may be left out");
                }
                return CompletableFuture.completedFuture(matches);
            });
        });
    }
}
