package dev.casty.postgres;

import static java.util.stream.Collectors.joining;

import java.lang.StackWalker.StackFrame;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names the statement that the current thread is about to send, after the code that sends it. The same SQL therefore
 * has another name in each part of the protocol, and a new statement gets one without any change to a test.
 */
final class StatementNames {
    private static final String JOURNAL = "dev.casty.postgres.journal.";
    private static final String LEASE = JOURNAL + "lease.";
    private static final List<String> PROTOCOL = List.of(LEASE, JOURNAL + "batch.", JOURNAL + "query.");
    private static final String REGISTER = "register:/";

    private StatementNames() {}

    /**
     * Returns no name for maintenance and the checks of a connection. A cluster reads and writes all registers with the
     * same code, so such a statement has a name for each kind of register in it.
     */
    static List<String> of(String sql, Collection<Object> parameters) {
        var frames = StackWalker.getInstance()
                .walk(all -> all.filter(each -> each.getClassName().startsWith(JOURNAL))
                        .toList());
        if (frames.isEmpty() || PROTOCOL.stream().noneMatch(frames.getFirst().getClassName()::startsWith)) {
            return List.of();
        }
        var name = frames.reversed().stream()
                        .filter(each ->
                                each == frames.getFirst() || each.getClassName().startsWith(LEASE))
                        .map(StatementNames::describe)
                        .collect(joining(" > "))
                + boundary(sql);
        var kinds = registerKinds(parameters);
        return kinds.isEmpty()
                ? List.of(name)
                : kinds.stream().map(each -> name + " of " + each).toList();
    }

    private static String describe(StackFrame frame) {
        var type = frame.getClassName();
        return type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethodName() + ":" + frame.getLineNumber();
    }

    /** The start and the end of a transaction have the same caller. */
    private static String boundary(String sql) {
        if (sql.equals("COMMIT") || sql.equals("ROLLBACK")) {
            return " " + sql;
        }
        return sql.startsWith("BEGIN") && !sql.endsWith("COMMIT") ? " BEGIN" : "";
    }

    private static List<String> registerKinds(Collection<Object> parameters) {
        return parameters.stream()
                .flatMap(each -> each instanceof String[] keys ? Stream.of(keys) : Stream.of(String.valueOf(each)))
                .filter(each -> each != null && each.startsWith(REGISTER))
                .map(each -> each.substring(REGISTER.length()).replaceFirst("/.*", ""))
                .distinct()
                .toList();
    }
}
