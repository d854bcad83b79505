package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.PeerLink;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * A message or ask received from another node, with its payload still serialized.
 *
 * @param from the link to the sender
 * @param askNumber the sender's correlation id, or 0 for a one-way message
 * @param deadline when the ask times out, in event loop time
 * @param addressing how the sender has determined the recipient
 * @param to the recipient
 * @param messageId the id of the message class
 * @param payload valid only during the call that delivers it
 */
record InboundMessage(
        PeerLink from,
        long askNumber,
        long deadline,
        Addressing addressing,
        ActorAddress to,
        long messageId,
        ByteBuf payload) {
    boolean isAsk() {
        return askNumber != 0;
    }

    /** Returns a copy that stays valid after the call. */
    InboundMessage copy() {
        return new InboundMessage(from, askNumber, deadline, addressing, to, messageId, Unpooled.copiedBuffer(payload));
    }
}
