package dev.casty.cluster.membership;

import java.util.List;

/** A message of the SWIM membership protocol. Each one names its sender and piggybacks a few rumors. */
public sealed interface SwimMessage {
    Peer from();

    List<Rumor> rumors();

    /** A direct probe. It names its target, because another process may have taken over the address. */
    record Ping(Peer from, Peer to, long number, List<Rumor> rumors) implements SwimMessage {}

    /** The response to the ping or ping request with the same sequence number. */
    record Ack(Peer from, long number, List<Rumor> rumors) implements SwimMessage {}

    /** Asks the receiver to probe a target that didn't answer the sender (SWIM §3.1). */
    record PingRequest(Peer from, Peer target, long number, List<Rumor> rumors) implements SwimMessage {}

    /** Reports that an indirect ping went unanswered, which shows that the requester is reachable (Lifeguard §IV.A). */
    record Nack(Peer from, long number, List<Rumor> rumors) implements SwimMessage {}

    /** The response to a ping that was meant for an earlier process at the sender's address. */
    record WrongPeer(Peer from, Peer intended, List<Rumor> rumors) implements SwimMessage {}

    /** Carries only rumors. */
    record Gossip(Peer from, List<Rumor> rumors) implements SwimMessage {}

    /** The sender's {@link MembershipDigest}: one checksum or 64. A receiver that disagrees responds with {@link State}. */
    record Compare(Peer from, List<Long> digests, List<Rumor> rumors) implements SwimMessage {}

    /**
     * The sender's membership state, for all peers or for some digest buckets.
     *
     * @param wanted the bit set of buckets for which the sender wants the receiver's state in return
     */
    record State(Peer from, long wanted, List<Rumor> rumors) implements SwimMessage {}
}
