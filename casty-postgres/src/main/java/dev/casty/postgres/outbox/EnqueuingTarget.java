package dev.casty.postgres.outbox;

import dev.casty.ActorSystem;
import dev.casty.journal.JournalException;
import dev.casty.journal.KeyedMessages;
import dev.casty.postgres.database.DatabaseCheck;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.database.Tables;
import dev.casty.runtime.actor.send.TransactionBlock;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Target;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The target of a ref whose {@code send} inserts a row on the application's connection. */
public record EnqueuingTarget(
        Connection connection, Destination destination, KeyedMessages messages, GeneratedRef receiver)
        implements Target {
    private static final int MAX_MESSAGE_BYTES = 256 * 1024;
    private static final String UNDEFINED_TABLE = "42P01";

    /** The outbox table, and the checks that precede the first insert on each server. */
    public record Destination(
            Tables tables,
            DatabaseConnection.Work<DatabaseConnection> journal,
            DatabaseCheck database,
            OutboxSequence sequence,
            Runnable onEnqueued) {}

    @Override
    public void tell(Object message) {
        TransactionBlock.forbid("use the outbox");
        var encoded = messages.encode(receiver, message);
        if (encoded.payload().length > MAX_MESSAGE_BYTES) {
            throw new IllegalArgumentException("an outbox message must have at most " + MAX_MESSAGE_BYTES
                    + " bytes, but " + encoded.messageType() + " had " + encoded.payload().length);
        }
        try {
            if (connection.getAutoCommit()) {
                throw new IllegalStateException("a message to " + receiver + " must be enqueued in a transaction, but"
                        + " the connection is in auto-commit mode");
            }
            var verified = destination.sequence().verified();
            // The row count is also zero if a trigger has redirected the row, which must not be inserted twice.
            if (!insert(encoded, verified) && !OutboxSequence.holds(connection, verified)) {
                insertAfterChecks(encoded);
            }
            destination.onEnqueued().run();
        } catch (SQLException e) {
            var hint = UNDEFINED_TABLE.equals(e.getSQLState())
                    ? ". The connection must belong to the journal's database"
                    : "";
            throw new JournalException(
                    "a message to " + receiver + " can't be inserted into " + table() + ": " + SqlErrorKind.describe(e)
                            + hint,
                    e);
        }
    }

    private void insertAfterChecks(KeyedMessages.Encoded message) throws SQLException {
        destination.database().require(connection, () -> "a message to " + receiver + " must be enqueued");
        destination.sequence().require(connection, destination.tables(), destination.journal());
        insert(message, "true"); // a transaction stays on its server
    }

    private String table() {
        return destination.tables().name("outbox");
    }

    /** Inserts the row if the condition holds, which costs no additional round trip. */
    private boolean insert(KeyedMessages.Encoded message, String condition) throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO " + table()
                + " (receiver, receiver_type, message_type, signature, payload) SELECT ?, ?, ?, ?, ? WHERE "
                + condition)) {
            insert.setString(1, message.receiver());
            insert.setString(2, message.receiverType());
            insert.setString(3, message.messageType());
            insert.setString(4, message.signature());
            insert.setBytes(5, message.payload());
            return insert.executeUpdate() > 0;
        }
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        throw noReplies(message);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        throw noReplies(message);
    }

    private UnsupportedOperationException noReplies(Object message) {
        return new UnsupportedOperationException(receiver
                + " can't be asked through the outbox, because it gets the message only after the commit. "
                + Descriptions.howToSend(message).orElse("Use send"));
    }

    @Override
    public String path() {
        return receiver.path();
    }

    @Override
    public ActorSystem system() {
        return receiver.target().system();
    }
}
