package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.fork.Database;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.benchmarks.subject.DistantDatabase;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** One instance of the cart service. Its methods block and are thread-safe. It runs until its JVM is killed. */
public interface CartNode {
    /** Creates empty storage for carts in the database and inside {@code parent}. */
    static Deployment deploy(Subject subject, Database database, Path parent) throws IOException, SQLException {
        var url = database.newSchema() + "&" + DistantDatabase.URL_PARAMETER;
        if (subject == Subject.PEKKO || subject == Subject.PEKKO_STATE) {
            PekkoCarts.createTables(url);
        } else if (!subject.hasActors()) {
            SqlCarts.createTable(url);
        }
        return Deployment.create(subject, url, parent);
    }

    /** Starts a node in this JVM. Blocks until it has served a read, so all nodes must start concurrently. */
    static CartNode start(Deployment deployment, int node) throws InterruptedException, SQLException {
        var subject = deployment.subject();
        CartNode started = switch (subject) {
            case TRANSACTION, TRANSACTION_INSTANCES, UPSERT ->
                new SqlCarts(deployment.url(), subject == Subject.UPSERT);
            case CASTY, CASTY_CLUSTER, CASTY_REPLICAS -> new CastyCarts(deployment, node);
            case PEKKO, PEKKO_STATE -> new PekkoCarts(deployment, node);
        };
        started.count(new CartId(Lookup.BY_KEY, "probe"));
        return started;
    }

    /** Adds an item, creating the cart if necessary, and returns the number of items once the change is durable. */
    long add(CartId cart) throws SQLException;

    /** Returns the number of items, which is 0 for an unknown cart. */
    long count(CartId cart) throws SQLException;
}
