package dev.casty.tests.reports;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.FreePorts;
import dev.casty.postgres.PostgresJournal;
import dev.casty.stream.Projections;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.reports.application.JdbcReport;
import dev.casty.tests.reports.application.SpringHost;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A running process of one release, with its projections. */
final class Node implements AutoCloseable {
    /** A process waits this long for the predecessor that was running when a dump was taken. */
    private static final Duration WRITER_LEASE = Duration.ofSeconds(1);

    private static final Duration CLUSTER_LEASE = Duration.ofSeconds(6);

    final Client client;

    private @Nullable SpringHost spring;

    private Node(Client client) {
        this.client = client;
    }

    /** Starts a node. Each handler of its projections calls {@code afterWrite}. */
    static Node start(
            Program program, ReleaseShape release, ApplicationLoader classes, Database database, Runnable afterWrite) {
        var setup = program.setup();
        var url = database.url(setup.isPooled());
        return classes.as(() -> {
            var node = new Node(new Client(startSystem(setup, url, database), release, classes, program.id()));
            try {
                node.startProjections(setup, url, afterWrite);
                return node;
            } catch (RuntimeException e) {
                node.close();
                throw e;
            }
        });
    }

    private static ActorSystem startSystem(Setup setup, String url, Database database) {
        var journal = PostgresJournal.at(url).schema(Database.SCHEMA).timeout(Patience.LIMIT);
        if (setup.tables() == Setup.Tables.SCRIPTED) {
            if (!database.hasTable("casty_version")) {
                database.execute(journal.script());
            }
            database.execute(journal.readModelScript());
            journal = journal.migrate(false);
        }
        if (!setup.isCluster()) {
            return ActorSystem.builder()
                    .askTimeout(Patience.LIMIT)
                    .journal(journal.lease(WRITER_LEASE))
                    .build();
        }
        return ClusterSystem.start(ClusterConfig.lan()
                .bindHost("127.0.0.1")
                .advertisedHost("127.0.0.1")
                .port(FreePorts.reserve())
                .lease(CLUSTER_LEASE)
                .askTimeout(Patience.LIMIT)
                .journal(journal)
                .build());
    }

    private void startProjections(Setup setup, String url, Runnable afterWrite) {
        var shapes = release().projections();
        if (!setup.usesJpa()) {
            shapes.forEach(each -> projections().start(client.projector(each, new JdbcReport(afterWrite))));
        } else if (!shapes.isEmpty()) {
            spring = new SpringHost(url, setup.isPooled());
            spring.start(
                    client.system(),
                    shapes.stream()
                            .<Class<?>>map(each -> client.load(each.className()))
                            .toList(),
                    afterWrite);
        }
    }

    ReleaseShape release() {
        return client.release();
    }

    Projections projections() {
        return client.system().projections();
    }

    @Override
    public void close() {
        client.system().close();
        if (spring != null) {
            spring.close();
        }
    }
}
