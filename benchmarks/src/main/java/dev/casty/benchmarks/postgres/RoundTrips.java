package dev.casty.benchmarks.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Observes the round trips of prepared statements, each of which may have several SQL statements. */
final class RoundTrips {
    private RoundTrips() {}

    /** Returns a data source that passes the text of each round trip to the observer before it is sent. */
    static DataSource observed(String url, Consumer<String> observer) {
        var source = new PGSimpleDataSource() {
            private static final long serialVersionUID = 1;

            @Override
            public Connection getConnection() throws SQLException {
                var connection = super.getConnection();
                return proxy(Connection.class, (proxy, method, arguments) -> {
                    var result = invoke(connection, method, arguments);
                    return result instanceof PreparedStatement statement
                            ? observed(statement, (String) arguments[0], observer)
                            : result;
                });
            }
        };
        source.setURL(url);
        return source;
    }

    private static PreparedStatement observed(PreparedStatement statement, String sql, Consumer<String> observer) {
        return proxy(PreparedStatement.class, (proxy, method, arguments) -> {
            if (method.getName().equals("execute")) {
                observer.accept(sql);
            }
            return invoke(statement, method, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(RoundTrips.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
