package dev.casty.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Freezes one actor system in this JVM, as the database and its peers see a stopped process: none of its connections
 * sends or receives anything, and neither does its event loop. Its actors keep running, so they can be asked at any
 * moment, as if their threads were the first to resume. Thread-safe.
 */
final class Freezer {
    private final List<Trap> traps = new CopyOnWriteArrayList<>();
    private final AtomicLong statements = new AtomicLong();
    private volatile CompletableFuture<Boolean> thawed = CompletableFuture.completedFuture(true);
    private volatile Executor eventLoop = task -> {};
    private volatile Set<String> recorded;

    /** The fault of the connection that carries a statement. */
    enum Fault {
        NONE,
        /** It breaks before the database receives the statement. */
        LOST_REQUEST,
        /** It breaks after the database has run the statement. */
        LOST_RESPONSE
    }

    /** Acts on the first statement with a matching {@linkplain StatementNames name}. */
    record Trap(Predicate<String> name, Fault fault, boolean freezes, CompletableFuture<Boolean> sprung) {}

    private interface Call {
        Object run() throws Throwable;
    }

    void include(Executor loop) {
        eventLoop = loop;
    }

    synchronized void freeze() {
        if (thawed.isDone()) {
            thawed = new CompletableFuture<>();
            eventLoop.execute(this::awaitThaw);
        }
    }

    synchronized void thaw() {
        thawed.complete(true);
    }

    private void awaitThaw() {
        while (!thawed.isDone()) {
            thawed.join();
        }
    }

    Trap freezeAt(Predicate<String> name, Fault fault) {
        var trap = new Trap(name, fault, true, new CompletableFuture<>());
        traps.add(trap);
        return trap;
    }

    void breakAt(Predicate<String> name, Fault fault) {
        traps.add(new Trap(name, fault, false, new CompletableFuture<>()));
    }

    /** Returns false if a statement has already sprung the trap. */
    boolean remove(Trap trap) {
        return traps.remove(trap);
    }

    void removeTraps() {
        traps.clear();
    }

    /** Returns the names of the statements that are sent while the action runs. */
    Set<String> record(Runnable action) {
        Set<String> names = ConcurrentHashMap.newKeySet();
        recorded = names;
        try {
            action.run();
            return Set.copyOf(names);
        } finally {
            recorded = null;
        }
    }

    /** Returns the number of statements so far. */
    long statements() {
        return statements.get();
    }

    DataSource source(String url) {
        var source = new PGSimpleDataSource() {
            private static final long serialVersionUID = 1;

            @Override
            public Connection getConnection() throws SQLException {
                awaitThaw();
                return wrap(super.getConnection());
            }
        };
        source.setURL(url);
        return source;
    }

    private Connection wrap(Connection connection) {
        return proxy(Connection.class, (proxy, method, arguments) -> {
            var result = invoke(connection, method, arguments);
            if (result instanceof PreparedStatement statement) {
                return proxy(PreparedStatement.class, handler(connection, statement, (String) arguments[0]));
            }
            return result instanceof Statement plain
                    ? proxy(Statement.class, handler(connection, plain, null))
                    : result;
        });
    }

    private InvocationHandler handler(Connection connection, Statement statement, String prepared) {
        var parameters = new HashMap<Object, Object>();
        return (proxy, method, arguments) -> {
            if (method.getName().startsWith("execute")) {
                var sql = prepared == null ? (String) arguments[0] : prepared;
                return execute(connection, sql, parameters.values(), () -> invoke(statement, method, arguments));
            } else if (method.getName().equals("setObject")) {
                parameters.put(arguments[0], arguments[1]);
            }
            return invoke(statement, method, arguments);
        };
    }

    private Object execute(Connection connection, String sql, Collection<Object> parameters, Call statement)
            throws Throwable {
        awaitThaw();
        try {
            var trap = findTrap(sql, parameters);
            statements.incrementAndGet();
            if (trap != null) {
                spring(trap, connection, statement);
            }
            return statement.run();
        } finally {
            awaitThaw();
        }
    }

    private Trap findTrap(String sql, Collection<Object> parameters) {
        var seen = recorded;
        if (seen == null && traps.isEmpty()) {
            return null;
        }
        var names = StatementNames.of(sql, parameters);
        for (var each : traps) {
            if (names.stream().anyMatch(each.name()) && traps.remove(each)) {
                return each;
            }
        }
        if (seen != null) {
            seen.addAll(names);
        }
        return null;
    }

    private void spring(Trap trap, Connection connection, Call statement) throws Throwable {
        try {
            if (trap.fault() == Fault.LOST_RESPONSE) {
                statement.run();
            }
        } finally {
            if (trap.freezes()) {
                freeze();
            }
            trap.sprung().complete(true);
        }
        if (trap.fault() != Fault.NONE) {
            connection.abort(Runnable::run);
            throw new SQLException("the test has broken the connection", "08006");
        }
        awaitThaw();
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(Freezer.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
