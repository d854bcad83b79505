package dev.casty.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.MemberEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The membership events of one node, checked to occur in a valid order for each peer. */
final class MembershipHistory {
    private final long forgetNanos;
    private final Map<Peer, Event> last = new HashMap<>();
    private final List<Event> all = new ArrayList<>();

    record Event(long at, MembershipChange change) {
        Kind kind() {
            return change.kind();
        }
    }

    MembershipHistory(long forgetNanos) {
        this.forgetNanos = forgetNanos;
    }

    void add(long at, MembershipChange change) {
        var before = last.get(change.peer());
        assertThat(canFollow(before, at, change.kind()))
                .as("%s after %s at %s", change, before, at)
                .isTrue();
        var told = new Event(at, change);
        last.put(change.peer(), told);
        all.add(told);
    }

    private boolean canFollow(Event before, long at, Kind kind) {
        boolean member = before != null && (before.kind() == Kind.JOINED || before.kind() == Kind.RECOVERED);
        return switch (kind) {
            case JOINED -> before == null || !member && at - before.at > forgetNanos;
            case FAILED, LEFT -> member;
            case RECOVERED -> before != null && before.kind() == Kind.FAILED;
        };
    }

    /** Returns the members according to the events. */
    Set<Peer> members() {
        var members = new HashSet<Peer>();
        last.forEach((peer, told) -> {
            if (told.kind() == Kind.JOINED || told.kind() == Kind.RECOVERED) {
                members.add(peer);
            }
        });
        return members;
    }

    List<Event> all() {
        return all;
    }

    long count(Kind kind) {
        return all.stream().filter(each -> each.kind() == kind).count();
    }
}
