package dev.casty.cluster.membership;

/**
 * A membership update about one peer, which is spread by gossip.
 *
 * @param peer the subject
 * @param status its claimed status
 * @param incarnation the incarnation that the claim is about. Only the peer itself increments it, to refute a suspicion
 * @param accuser the uid of the originator, used to count independent confirmations of a suspicion
 */
public record Rumor(Peer peer, MemberStatus status, int incarnation, long accuser) {
    /** Returns whether this rumor supersedes an earlier one. */
    boolean overrides(Rumor before) {
        if (before.status == MemberStatus.LEFT) {
            return false;
        }
        return incarnation > before.incarnation
                || (incarnation == before.incarnation && status.compareTo(before.status) > 0);
    }
}
