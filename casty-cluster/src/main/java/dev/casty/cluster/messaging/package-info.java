/**
 * Serialization and delivery of messages, asks and replies between nodes. Outbound work runs on the sender's thread and
 * inbound work on the event loop, which finds actors through {@link dev.casty.cluster.messaging.HostedActors}.
 */
@NullMarked
package dev.casty.cluster.messaging;

import org.jspecify.annotations.NullMarked;
