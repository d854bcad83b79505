package dev.casty.cluster.link;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import dev.casty.spi.ActorType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The roles of this node and of the other members, as they have announced them. Thread-safe. */
public record MemberRoles(Peer self, MembershipView view, Introductions introductions) {
    public Set<String> own() {
        return introductions.own().roles();
    }

    /** Returns whether this node takes part in storing state. */
    public boolean isMain() {
        return own().contains(ActorType.MAIN_ROLE);
    }

    /** Returns empty if the peer has yet to announce its roles. */
    public Optional<Set<String>> of(Peer peer) {
        return peer.equals(self) ? Optional.of(own()) : introductions.of(peer).map(Introduction::roles);
    }

    /** Returns whether a peer has a role, or has yet to announce that it doesn't. */
    public boolean mayHave(Peer peer, String role) {
        return of(peer).map(each -> each.contains(role)).orElse(true);
    }

    public boolean mayBeMain(Peer peer) {
        return !introductions.hasMetOtherRoles() || mayHave(peer, ActorType.MAIN_ROLE);
    }

    /** Returns the members that are known to have a role. */
    public List<Peer> membersWith(String role) {
        return view.members().stream()
                .filter(each -> of(each).isPresent() && mayHave(each, role))
                .toList();
    }

    /** Returns the first members for a key on the ring that {@linkplain #mayHave may have} a role. */
    public List<Peer> preferenceOf(String key, int count, String role) {
        if (role.equals(ActorType.MAIN_ROLE) && !introductions.hasMetOtherRoles()) {
            return view.preferenceOf(key, count);
        }
        return view.preferenceOf(key, view.members().size()).stream()
                .filter(each -> mayHave(each, role))
                .limit(count)
                .toList();
    }

    /** Returns whether no other node could take over this one's states, not even one that is only stalled. */
    public boolean isOnlyMain() {
        return Stream.concat(view.others().stream(), view.stalledPeers().stream())
                .noneMatch(this::mayBeMain);
    }
}
