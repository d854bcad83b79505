package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Syntax;
import java.util.List;

/** Warns about a {@code @View} method that reads a clock, although its row is stored only when the actor changes. */
final class ViewTimeCheck implements Check {
    private static final String CODE = "CASTY-0613";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        ActorClasses.ownCode(index.trees(), actor).stream()
                .filter(each -> index.isMethodWith(each, "View"))
                .flatMap(view -> index.reachable(view, _ -> true).stream())
                .filter(each -> readsClock(index, each.tree()))
                .findFirst()
                .ifPresent(each -> warnings.print(
                        CODE,
                        each.site(),
                        "this view reads the time, but its row changes only when the actor does",
                        List.of("put the instant into the row, and compare it in the query")));
    }

    private static boolean readsClock(ClassIndex index, TreePath call) {
        return switch (Syntax.methodName(call)) {
            case "instant", "millis" -> index.isMemberOf(call, "java.time.InstantSource");
            case "currentTimeMillis" -> index.isMemberOf(call, "java.lang.System");
            case "now" -> index.isMemberOf(call, "java.time.temporal.TemporalAccessor");
            default -> false;
        };
    }
}
