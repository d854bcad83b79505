package dev.casty.runtime.system;

import dev.casty.inspect.ActorPage;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.ActorQuery.Order;
import dev.casty.runtime.cell.ActorTree;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.CellInspection;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Collects one page of the actors that match an inspection query. It retains only the rows up to the end of that page.
 */
final class ActorPageCollector implements ActorTree.Visitor {
    /** Unnamed actors come last, in a stable order, because generating their names would use memory permanently. */
    private static final Comparator<Row> BY_PATH = Comparator.comparing(
                    (Row row) -> !row.actor().isNamed())
            .thenComparing(Row::parent)
            .thenComparing(row -> row.actor().isNamed() ? row.actor().path() : "")
            .thenComparingInt(row -> System.identityHashCode(row.actor()));

    private static final Comparator<Row> BY_WAITING =
            Comparator.comparingInt(Row::waiting).reversed().thenComparing(BY_PATH);

    private final ActorQuery query;
    private final Set<Cell> handling;
    private final Comparator<Row> order;
    /** A heap with the last row on top. */
    private final PriorityQueue<Row> rows;

    private long matches;

    private record Row(Cell actor, String parent, int waiting) {}

    private ActorPageCollector(ActorQuery query, Set<Cell> handling) {
        this.query = query;
        this.handling = handling;
        order = query.order() == Order.WAITING ? BY_WAITING : BY_PATH;
        rows = new PriorityQueue<>(order.reversed());
    }

    /**
     * Runs a query.
     *
     * @param handling the actors that are currently running
     */
    static ActorPage find(ActorTree tree, ActorQuery query, Set<Cell> handling) {
        var collector = new ActorPageCollector(query, handling);
        switch (query.parent()) {
            case "" -> tree.visitAll(collector);
            case "/" -> tree.visitTopLevel(collector);
            default -> {
                var parent = tree.find(query.parent());
                if (parent != null) {
                    ActorTree.visitChildren(parent, collector);
                }
            }
        }
        return collector.page();
    }

    @Override
    public void visit(Cell actor, String parent) {
        if ((!query.type().isEmpty() && !query.type().equals(actor.actorType().name()))
                || (query.troubled() && !actor.phase().isTroubled())
                || (!query.text().isEmpty() && !CellInspection.matches(actor, parent, query.text()))) {
            return;
        }
        matches++;
        int maxRows = query.offset() + query.limit();
        if (maxRows > 0) {
            add(new Row(actor, parent, CellInspection.mailboxSize(actor, handling.contains(actor))), maxRows);
        }
    }

    private void add(Row row, int maxRows) {
        if (rows.size() < maxRows) {
            rows.add(row);
        } else if (order.compare(row, rows.element()) < 0) {
            rows.remove();
            rows.add(row);
        }
    }

    private ActorPage page() {
        return new ActorPage(
                rows.stream()
                        .sorted(order)
                        .skip(query.offset())
                        .map(row -> CellInspection.summary(row.actor(), handling.contains(row.actor())))
                        .toList(),
                matches);
    }
}
