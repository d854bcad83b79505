package dev.casty.runtime.cell;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a system's actor hierarchy, which any thread may traverse while actors start and stop. An actor
 * that exists throughout a traversal is visited once, except that an anonymous child may be missed while an adjacent
 * sibling stops.
 */
public final class ActorTree {
    /** Limits the recursion, so that an unreasonably deep tree can't overflow the stack. */
    private static final int MAX_DEPTH = 1_000;

    private final TopLevelActors topLevel;

    public ActorTree(TopLevelActors topLevel) {
        this.topLevel = topLevel;
    }

    /** A callback for each actor of a traversal. */
    @FunctionalInterface
    public interface Visitor {
        /** Receives an actor and its parent's path, which is empty for a top-level actor. */
        void visit(Cell actor, String parent);
    }

    /** Visits all actors, parents before their children. */
    public void visitAll(Visitor visitor) {
        topLevel.visit(each -> visit(each, "", visitor, 0));
    }

    private static void visit(Cell actor, String parent, Visitor visitor, int depth) {
        visitor.visit(actor, parent);
        var children = Children.ifAny(actor);
        if (children != null && depth < MAX_DEPTH && !children.isEmpty()) {
            var path = actor.path();
            children.visit(each -> visit(each, path, visitor, depth + 1));
        }
    }

    /** Visits only the top-level actors. */
    public void visitTopLevel(Visitor visitor) {
        topLevel.visit(each -> visitor.visit(each, ""));
    }

    public static void visitChildren(Cell parent, Visitor visitor) {
        var children = Children.ifAny(parent);
        if (children != null) {
            var path = parent.path();
            children.visit(each -> visitor.visit(each, path));
        }
    }

    /** Returns the actor at this path, or null if there is none. */
    public @Nullable Cell find(String path) {
        // The name of a clustered actor is a full path, such as quorum-3:/cart.
        boolean plain = path.startsWith("/");
        int start = plain ? 1 : path.indexOf(":/") + 2;
        int end = endOf(path, start);
        var found = findTopLevel(path.substring(plain ? 1 : 0, end));
        while (found != null && end < path.length()) {
            start = end + 1;
            end = endOf(path, start);
            found = findChild(found, path.substring(start, end));
        }
        return found;
    }

    private static int endOf(String path, int start) {
        int slash = path.indexOf('/', start);
        return slash < 0 ? path.length() : slash;
    }

    private @Nullable Cell findTopLevel(String name) {
        var found = topLevel.get(name);
        return found != null || !NamedCell.isGenerated(name) ? found : search(topLevel::visit, name);
    }

    private static @Nullable Cell findChild(Cell parent, String name) {
        var children = Children.ifAny(parent);
        if (children == null) {
            return null;
        }
        var found = Children.named(parent, name);
        return found != null ? found : search(children::visit, name);
    }

    /** Finds an actor by visiting all of its siblings, because generated names have no index. */
    private static @Nullable Cell search(Consumer<Consumer<Cell>> siblings, String name) {
        var found = new @Nullable Cell[1];
        siblings.accept(each -> {
            if (name.equals(each.nameIfAny())) {
                found[0] = each;
            }
        });
        return found[0];
    }
}
