package dev.casty.runtime.operations;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.StoredActorPage;
import dev.casty.inspect.StoredActorPage.Match;
import dev.casty.runtime.operations.AdminWire.Call;
import dev.casty.runtime.operations.NodeSearch.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Produces one page of a search, which visits the nodes in the order of their addresses. Its steps run in sequence. */
final class ClusterSearch {
    private static final long BUDGET_MILLIS = 500;

    private final NodeCalls calls;
    private final AsyncSteps steps;
    private final String text;
    private final long startNanos;
    private final List<Match> matches = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();
    private final Deque<String> nodes = new ArrayDeque<>();
    private Position position = Position.START;
    private int wanted;

    record Cursor(String node, Position position) {
        static final Cursor START = new Cursor("", Position.START);

        void write(Packer out) {
            out.packString(node);
            position.write(out);
        }

        static Cursor read(Unpacker in) {
            return new Cursor(in.unpackString(), Position.read(in));
        }
    }

    ClusterSearch(NodeCalls calls, String text, int limit) {
        this.calls = calls;
        this.text = text;
        steps = calls.steps();
        wanted = limit;
        startNanos = steps.nanoTime();
    }

    /** Any node can continue the search of a shared journal, as is needed behind a load balancer. */
    CompletableFuture<StoredActorPage> inSharedJournal(Cursor from) {
        nodes.add(calls.self());
        position = from.position();
        return run(from);
    }

    CompletableFuture<StoredActorPage> onEachNode(Cursor from) {
        return calls.findOwners().thenCompose(owners -> {
            gaps.addAll(owners.gaps());
            owners.nodes().stream()
                    .filter(each -> each.compareTo(from.node()) >= 0)
                    .forEach(nodes::add);
            position = nodes.contains(from.node()) ? from.position() : Position.START;
            return run(from);
        });
    }

    private CompletableFuture<StoredActorPage> run(Cursor from) {
        boolean needsExact = from.equals(Cursor.START) && !text.isEmpty();
        return calls.send(needsExact ? nodes : List.of(), Call.FIND, out -> out.packString(text))
                .thenCompose(answers -> {
                    matches.addAll(answers.readLists(ReportCodec::readMatch));
                    gaps.addAll(answers.gaps());
                    nodes.removeAll(answers.failures().keySet());
                    return nodes.isEmpty() ? CompletableFuture.completedFuture(true) : steps.repeat(0, this::step);
                })
                .thenApply(_ -> new StoredActorPage(
                        matches,
                        nodes.isEmpty() ? "" : AdminWire.toCursor(new Cursor(nodes.getFirst(), position)::write),
                        gaps));
    }

    private CompletableFuture<Boolean> step() {
        return calls.send(List.of(nodes.getFirst()), Call.SEARCH, this::writeRequest)
                .thenApply(answers -> {
                    gaps.addAll(answers.gaps());
                    var found = answers.bodies().values().stream()
                            .map(NodeSearch.Found::read)
                            .findFirst()
                            .orElse(new NodeSearch.Found(List.of(), Position.START));
                    matches.addAll(found.matches());
                    wanted -= found.matches().size();
                    position = found.next();
                    if (position.equals(Position.START)) {
                        nodes.removeFirst();
                    }
                    return !nodes.isEmpty() && wanted > 0 && steps.millisSince(startNanos) < BUDGET_MILLIS;
                });
    }

    private void writeRequest(Packer out) {
        out.packString(text);
        position.write(out);
        out.packInt(wanted);
    }
}
