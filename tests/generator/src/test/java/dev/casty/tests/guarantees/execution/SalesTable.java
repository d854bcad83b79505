package dev.casty.tests.guarantees.execution;

import dev.casty.spi.Projector;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The table that the shop's projection fills. */
sealed interface SalesTable {
    Projector projector(Shop shop);

    /** Returns an account's sales in the order in which they were applied. */
    List<Integer> sales(int account);

    /** A map can't be rolled back, so it suits only simulations, in which no crash comes between a handler and its commit. */
    final class InMemory implements SalesTable {
        private final Map<String, List<Integer>> rows = new ConcurrentHashMap<>();

        @Override
        public Projector projector(Shop shop) {
            return shop.report(rows);
        }

        @Override
        public List<Integer> sales(int account) {
            return List.copyOf(rows.getOrDefault(String.valueOf(account), List.of()));
        }
    }

    record InDatabase(String url) implements SalesTable {
        static InDatabase create(String url) {
            try (var connection = DriverManager.getConnection(url);
                    var statement = connection.createStatement()) {
                statement.execute("CREATE TABLE sales (id serial, account text, sale int)");
                return new InDatabase(url);
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Projector projector(Shop shop) {
            return shop.sqlReport();
        }

        @Override
        public List<Integer> sales(int account) {
            try (var connection = DriverManager.getConnection(url);
                    var query = connection.prepareStatement("SELECT sale FROM sales WHERE account = ? ORDER BY id")) {
                query.setString(1, String.valueOf(account));
                var sales = new ArrayList<Integer>();
                for (var rows = query.executeQuery(); rows.next(); ) {
                    sales.add(rows.getInt(1));
                }
                return sales;
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }
    }
}
