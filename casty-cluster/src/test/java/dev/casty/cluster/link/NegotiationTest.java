package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes learn each other's capabilities, and never send an item that the peer doesn't know. */
class NegotiationTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final LinkedNode node = LinkedNode.first(scheduler);
    private final List<Integer> kinds = new ArrayList<>();
    private final List<String> classes = new ArrayList<>();

    /** Introduces one node to another, with a body that is only the list of pseudo classes. */
    private void introduce(LinkedNode sender, LinkedNode receiver) {
        kinds.clear();
        classes.clear();
        receiver.onItem((from, item) -> {
            kinds.add(Primitives.readByte(item));
            if (kinds.getLast() == ItemKind.CAPABILITIES) {
                receiver.links().negotiation().onCapabilities(from, item);
            } else {
                for (int left = Primitives.readByte(item); left > 0; left--) {
                    classes.add(Primitives.readString(item, 10));
                }
                receiver.links()
                        .negotiation()
                        .onIntroduction(from, item, Protocol1.capabilities(true, true, Set.copyOf(classes)));
            }
        });
        sender.links().negotiation().introduce(sender.to(receiver), (out, pseudoClasses) -> {
            out.writeByte(pseudoClasses.size());
            pseudoClasses.forEach(each -> Primitives.writeString(out, each));
        });
        sender.transport().cut(false);
        scheduler.runUntil(scheduler.now() + SECOND);
    }

    private static Capabilities known(LinkedNode by, LinkedNode about) {
        return by.links().negotiation().of(about.self()).orElseThrow();
    }

    @Test
    void aPeerSupportsNothingUntilItHasIntroducedItself() {
        var peer = node.another();

        assertThat(Capability.values()).noneMatch(node.to(peer)::supports);
    }

    @Test
    void aPeerLearnsTheZoneWithTheCapabilities() {
        var peer = node.another();
        node.links().negotiation().declareZone("eu-west-1a");

        introduce(node, peer);

        assertThat(known(peer, node).zone()).isEqualTo("eu-west-1a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "main", "gpu", "main gpu"})
    void aPeerLearnsTheRolesWithTheCapabilities(String names) {
        var roles = names.isEmpty() ? Set.<String>of() : Set.of(names.split(" "));
        var peer = node.another();
        node.links().negotiation().declareRoles(roles);

        introduce(node, peer);

        assertThat(known(peer, node).roles()).isEqualTo(roles);
        assertThat(known(peer, node).zone()).isEmpty();
    }

    @Test
    void aConnectedPeerOfProtocol2GetsAnItemAndNoPseudoClasses() {
        var peer = node.another();

        introduce(node, peer);

        assertThat(kinds).containsExactly(ItemKind.CAPABILITIES, ItemKind.STORE);
        assertThat(classes).isEmpty();
        assertThat(known(peer, node)).isEqualTo(new Capabilities(2, Set.of(Capability.values())));
    }

    @Test
    void aPeerWithoutAConnectionLearnsTheSameFromAnItemOfProtocol1() {
        var peer = node.another();
        node.transport().cut(true);

        introduce(node, peer);

        assertThat(kinds).containsExactly(ItemKind.STORE);
        assertThat(known(peer, node)).isEqualTo(new Capabilities(2, Set.of(Capability.values())));
    }

    @Test
    void protocol1IsSpokenInBothDirectionsIfOneNodeHasNoOther() {
        var old = node.another(1);

        introduce(node, old);
        assertThat(kinds).containsExactly(ItemKind.STORE);
        assertThat(classes).containsExactly("@keyed", "@admin");
        introduce(old, node);
        assertThat(kinds).containsExactly(ItemKind.STORE);

        var released = new Capabilities(
                1,
                Set.of(
                        Capability.SCOPE_QUERIES,
                        Capability.INSPECTION,
                        Capability.KEY_QUERIES,
                        Capability.ADMIN,
                        Capability.CALLS_AND_EVENTS,
                        Capability.LOST_COMMITS));
        assertThat(known(old, node)).isEqualTo(released);
        assertThat(known(node, old)).isEqualTo(released);
    }

    @Test
    void aReleaseWithoutFlagsOrPseudoClassesSupportsNothing() {
        assertThat(Protocol1.capabilities(false, false, Set.of("shop.Cart")).features())
                .isEmpty();
    }

    @Test
    void theNamesAndFieldsOfALaterVersionAreIgnored() {
        var later = Unpooled.buffer().writeByte(3).writeByte(2);
        Primitives.writeString(later, "teleportation");
        Primitives.writeString(later, "admin");
        later.writeLong(42);

        assertThat(Capabilities.read(later)).isEqualTo(new Capabilities(3, Set.of(Capability.ADMIN)));
    }

    @Test
    void aForgottenPeerLeavesNothingBehind() {
        var peer = node.another();
        introduce(peer, node);

        node.links().negotiation().forget(peer.self());

        assertThat(node.links().negotiation().of(peer.self())).isEmpty();
    }
}
