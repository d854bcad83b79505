package dev.casty.tests.deployments;

import dev.casty.ActorSystem;
import dev.casty.postgres.PostgresOutbox;
import java.sql.Connection;
import java.util.List;

/** The calls of a generated actor's typed ref. Each generated actor has an implementation. */
public interface Client {
    /** Asks the actor to run a task of its {@link Script}. */
    void run(ActorSystem system, int task);

    /** Returns the logged events, oldest first. */
    List<?> events(ActorSystem system);

    /** Sends a message through the transactional outbox. */
    void enqueue(ActorSystem system, PostgresOutbox outbox, Connection connection, Object message);
}
