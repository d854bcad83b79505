package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.RefCall;
import java.util.List;
import java.util.Optional;

/**
 * Finds the blocking asks in an actor's source code, for deadlock detection: {@code ask}, and {@code askAsync} followed
 * by {@code join} or {@code get}, with a message or an operation.
 */
final class BlockingAsks {
    private BlockingAsks() {}

    /**
     * A blocking ask that some code makes.
     *
     * @param site the call in that code which leads to the ask, or the ask itself
     */
    record Found(RefCall call, TreePath site) {}

    /** Returns the asks that block a method or lambda, directly or through methods of the same class. */
    static List<Found> in(ClassIndex index, TreePath code) {
        return index.reachable(code, each -> !Callbacks.isDeferred(index, each)).stream()
                .flatMap(each -> of(index, each.tree()).map(call -> new Found(call, each.site())).stream())
                .toList();
    }

    /** Returns the blocking ask that a tree makes. In {@code ref::ask}, the message is unknown, so it doesn't count. */
    static Optional<RefCall> of(ClassIndex index, TreePath tree) {
        return RefCall.of(index, tree)
                .filter(call -> call.operation().isPresent() || !call.payload().isEmpty())
                .filter(call -> switch (call.form()) {
                    case SEND -> false;
                    case ASK -> true;
                    case ASK_ASYNC -> Callbacks.isAwaited(index, tree);
                });
    }
}
