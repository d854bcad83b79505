package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Health;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes learn each other's protocol, zone and roles, and refuse a peer that is too old. */
class IntroductionsTest {
    private static final Peer SELF = new Peer(new NodeAddress("self", 7100), 1);
    private static final Peer PEER = new Peer(new NodeAddress("peer", 7100), 2);

    /** The capabilities that a node of the previous release announces, in its order. */
    private static final List<String> NAMES = List.of("""
        scope-queries inspection key-queries admin calls-and-events lost-commits delivery-terms shard-routes \
        moved-watches transactions collection-edits pending-spawns fragments read-only-messages balanced-placement \
        backup scope-summaries stop-notices roles\
        """.split(" "));

    private long nowMillis;
    private final RefusedPeers refused = new RefusedPeers(SELF, () -> nowMillis);
    private final Introductions introductions = new Introductions(refused);

    private static ByteBuf introduction(int protocol, List<String> names) {
        var out = Unpooled.buffer().writeByte(protocol).writeByte(names.size());
        names.forEach(each -> Primitives.writeString(out, each));
        return out;
    }

    private void assertRefused() {
        assertThat(introductions.isIntroduced(PEER)).isFalse();
        assertThat(refused.ignores(PEER)).isTrue();
        assertThat(refused.warnings())
                .map(Health.Reason::text)
                .singleElement()
                .asString()
                .contains("peer:7100", "Upgrade it to commit 4589e09d first, or stop all nodes");
    }

    @Test
    void anIntroductionHasTheBytesOfThePreviousRelease() {
        var written = Unpooled.buffer();

        introductions.own().write(written);

        assertThat(written).isEqualTo(introduction(2, NAMES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "main", "gpu", "main gpu"})
    void aPeerLearnsTheZoneAndTheRoles(String names) {
        var roles = names.isEmpty() ? Set.<String>of() : Set.of(names.split(" "));
        for (var zone : List.of("", "eu-west-1a")) {
            var scheduler = new VirtualScheduler();
            var node = LinkedNode.first(scheduler);
            var peer = node.another();
            peer.onItem((from, item) -> {
                assertThat(Primitives.readByte(item)).isEqualTo(ItemKind.INTRODUCTION);
                peer.links().introductions().onIntroduction(from.peer(), item);
            });
            node.links().introductions().declare(zone, roles);

            node.links().introductions().introduce(node.to(peer));
            scheduler.runUntil(Duration.ofSeconds(1).toNanos());

            assertThat(peer.links().introductions().of(node.self())).contains(new Introduction(2, zone, roles));
        }
    }

    @Test
    void aPeerThatHasIntroducedItselfIsAdmitted() {
        assertThat(introductions.isIntroduced(PEER)).isFalse();

        introductions.onIntroduction(PEER, introduction(2, NAMES));

        assertThat(introductions.admit(PEER, Unpooled.EMPTY_BUFFER)).isTrue();
        assertThat(refused.ignores(PEER)).isFalse();
    }

    @Test
    void thePreviousReleaseMayAppendItsIntroductionToItsAnnouncement() {
        var rest = introduction(2, NAMES);
        Primitives.writeString(rest, "eu-west-1a");

        assertThat(introductions.admit(PEER, rest)).isTrue();
        assertThat(introductions.of(PEER)).contains(new Introduction(2, "eu-west-1a", Set.of("main")));
    }

    @Test
    void theNextProtocolNeedsNoNamesAndMayAddFields() {
        var next = introduction(3, List.of());
        Primitives.writeString(next, "");
        next.writeByte(0).writeLong(42);

        introductions.onIntroduction(PEER, next);

        assertThat(introductions.of(PEER)).contains(new Introduction(3, "", Set.of()));
    }

    @ParameterizedTest
    @FieldSource("NAMES")
    void aPeerThatLacksANameIsRefused(String missing) {
        var names = new ArrayList<>(NAMES);
        names.remove(missing);

        assertThat(introductions.admit(PEER, introduction(2, names))).isFalse();
        assertRefused();
    }

    @Test
    void aPeerOfProtocol1IsRefused() {
        introductions.onIntroduction(PEER, introduction(1, NAMES));

        assertRefused();
    }

    @Test
    void aPeerThatAnnouncesItsStorageWithoutAnIntroductionIsRefused() {
        assertThat(introductions.admit(PEER, Unpooled.EMPTY_BUFFER)).isFalse();
        assertRefused();
    }

    @Test
    void theWarningLastsWhileTheRefusedPeerIsHeardFrom() {
        introductions.onIntroduction(PEER, introduction(2, List.of()));

        nowMillis += Duration.ofMinutes(2).toMillis();
        assertThat(refused.warnings()).isEmpty();

        assertRefused();
    }

    @Test
    void aForgottenPeerLeavesNothingBehind() {
        var old = new Peer(PEER.address(), 3);
        introductions.onIntroduction(PEER, introduction(2, NAMES));
        introductions.onIntroduction(old, introduction(2, List.of()));

        introductions.forget(PEER);
        introductions.forget(old);

        assertThat(introductions.of(PEER)).isEmpty();
        assertThat(refused.describeAny()).isEmpty();
    }
}
