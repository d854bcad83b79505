package dev.casty.postgres.outbox;

import dev.casty.annotation.Sensitive;
import dev.casty.annotation.StableName;
import dev.casty.journal.KeyedMessages;
import java.util.UUID;

/** A row of the outbox table. Its id is never reused, not even after a restore. */
@StableName("casty.OutboxRow")
public record OutboxRow(UUID id, @Sensitive KeyedMessages.Encoded message) {}
