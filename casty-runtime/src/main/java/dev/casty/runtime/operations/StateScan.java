package dev.casty.runtime.operations;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Visits the stored states of all nodes, a page at a time and with pauses. Each node summarizes its own pages. Used once. */
final class StateScan {
    private static final int KEYS_PER_PAGE = 1_000;

    /** The timeouts of a page's tries. Requests to a node fail as soon as it is declared dead. */
    private static final List<Long> PAGE_MILLIS = List.of(40_000L, 120_000L, 600_000L);

    private final NodeCalls calls;
    private final boolean isShared;
    private final Consumer<String> gaps;
    private final Deque<String> nodes = new ArrayDeque<>();
    private String cursor = "";

    /** {@code gaps} receives the reasons why states may be missed. */
    StateScan(NodeCalls calls, boolean isShared, Consumer<String> gaps) {
        this.calls = calls;
        this.isShared = isShared;
        this.gaps = gaps;
    }

    /** Passes each page to {@code visit}, until that completes with false. */
    <T> CompletableFuture<Boolean> run(
            AdminWire.Call call,
            String argument,
            Function<Unpacker, T> reader,
            Function<List<T>, CompletableFuture<Boolean>> visit) {
        var steps = calls.steps();
        return steps.start(this::findNodes)
                .thenCompose(_ -> steps.repeat(
                        0,
                        () -> steps.paced(() -> nodes.isEmpty()
                                ? CompletableFuture.completedFuture(false)
                                : nextPage(call, argument, reader, 0).thenCompose(visit))));
    }

    private CompletableFuture<Boolean> findNodes() {
        return isShared
                ? CompletableFuture.completedFuture(nodes.add(calls.self()))
                : calls.findOwners().thenApply(owners -> {
                    owners.gaps().forEach(gaps);
                    return nodes.addAll(owners.nodes());
                });
    }

    private <T> CompletableFuture<List<T>> nextPage(
            AdminWire.Call call, String argument, Function<Unpacker, T> reader, int tries) {
        Consumer<Packer> request = out -> {
            out.packString(argument);
            out.packString(cursor);
        };
        return calls.send(List.of(nodes.getFirst()), call, request, PAGE_MILLIS.get(tries))
                .thenCompose(answers -> answers.bodies().isEmpty() && tries + 1 < PAGE_MILLIS.size()
                        ? nextPage(call, argument, reader, tries + 1)
                        : CompletableFuture.completedFuture(readPage(answers, reader)));
    }

    private <T> List<T> readPage(NodeCalls.Answers answers, Function<Unpacker, T> reader) {
        answers.gaps().forEach(gaps);
        var page = new ArrayList<T>();
        cursor = "";
        for (var in : answers.bodies().values()) {
            page.addAll(AdminWire.readList(in, reader));
            cursor = in.unpackString();
        }
        if (cursor.isEmpty()) {
            nodes.removeFirst();
        }
        return page;
    }

    /** Answers with the summaries of one page of this node's states, and the cursor of the next page. */
    static <T> CompletableFuture<byte[]> answer(
            ActorAccess actors,
            String cursor,
            Predicate<String> filter,
            BiFunction<String, List<Entry>, Optional<T>> summarize,
            BiConsumer<Packer, T> writer) {
        var states = actors.states();
        return states.searchedPaths()
                .thenCompose(isSearched -> states.paths(cursor, KEYS_PER_PAGE).thenCompose(page -> {
                    var paths =
                            page.keys().stream().filter(isSearched.and(filter)).toList();
                    return PacedScan.summarize(
                                    actors.steps(), paths, path -> actors.inScan(states.read(path)), summarize)
                            .thenApply(found -> AdminWire.encode(out -> {
                                AdminWire.writeList(out, found, writer);
                                out.packString(page.next());
                            }));
                }));
    }
}
