package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;
import java.util.ArrayList;
import java.util.List;

/** Records the messages and events that a {@link Swim} instance emits. */
final class RecordingEffects implements SwimEffects {
    private final List<Sent> sent = new ArrayList<>();
    private final List<MembershipChange> changes = new ArrayList<>();

    record Sent(NodeAddress to, SwimMessage message) {}

    @Override
    public void send(NodeAddress to, SwimMessage message) {
        sent.add(new Sent(to, message));
    }

    @Override
    public void suspected(Peer peer) {
        // Suspicions are visible in the messages sent.
    }

    @Override
    public void changed(MembershipChange change) {
        changes.add(change);
    }

    /** Returns and clears the recorded messages. */
    List<Sent> sent() {
        var all = List.copyOf(sent);
        sent.clear();
        return all;
    }

    /** Clears the recorded messages, and returns those of one kind that were sent to a peer. */
    <T extends SwimMessage> List<T> sent(Class<T> kind, Peer to) {
        return sent().stream()
                .filter(each -> each.to().equals(to.address()))
                .map(Sent::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns and clears the recorded events. */
    List<MembershipChange> changes() {
        var all = List.copyOf(changes);
        changes.clear();
        return all;
    }
}
