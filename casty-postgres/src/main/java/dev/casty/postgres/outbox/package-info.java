/**
 * The transactional outbox. An application's transaction inserts rows, and a poller in each process transfers them to
 * one durable actor, the relay, which sends them as ordinary deliveries. {@code OutboxTransfer} explains the protocol.
 */
@NullMarked
package dev.casty.postgres.outbox;

import org.jspecify.annotations.NullMarked;
