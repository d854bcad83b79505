package dev.casty.cluster.replicated.eventual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VersionMessagesTest {
    private static final String KEY = "one-3:/cart";
    private static final long SECOND = 1_000_000_000;
    private static final VectorVersion FIRST = VectorVersion.NONE.incremented(1, 1);

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode there = here.another();
    private final RecordingReceiver receiver = new RecordingReceiver();
    private final VersionMessages ours = new VersionMessages(here.links(), new RecordingReceiver());
    private final VersionMessages theirs = new VersionMessages(there.links(), receiver);
    private long storageId = 1;

    private static final class RecordingReceiver implements VersionMessages.Receiver {
        private final List<VersionedState> states = new ArrayList<>();
        private final List<String> events = new ArrayList<>();

        @Override
        public void fullState(
                VersionMessages.Sender from, String key, VersionedState theirs, @Nullable VersionedState base) {
            states.add(theirs);
        }

        @Override
        public void change(
                VersionMessages.Sender from, String key, VectorVersion before, VectorVersion after, Entry entry) {
            events.add("changed " + entry.payload().length);
        }

        @Override
        public void onAcknowledged(VersionMessages.Sender from, String key, VectorVersion version) {
            events.add("acknowledged " + version.equals(FIRST));
        }

        @Override
        public void onRequest(VersionMessages.Sender from, String key) {
            events.add("wanted " + key);
        }

        @Override
        public void noVersion(VersionMessages.Sender from, String key) {
            events.add("nothing " + key);
        }
    }

    @BeforeEach
    void connect() {
        there.onItem((from, item) -> {
            if (item.getByte(item.readerIndex()) == ItemKind.FRAGMENT) {
                from.bulk().onFragment(item.skipBytes(1), this::receive);
            } else {
                receive(item);
            }
        });
    }

    private void receive(ByteBuf item) {
        assertThat(item.readByte()).isEqualTo((byte) ItemKind.VERSION);
        theirs.received(new VersionMessages.Sender(here.self(), storageId), item);
    }

    private static VersionedState state(int bytes) {
        return VersionedState.EMPTY.with(new Entry(Entry.Kind.SNAPSHOT, new byte[bytes]), FIRST);
    }

    @Test
    void eachKindOfMessageReachesTheReceiver() {
        ours.change(there.self(), KEY, VectorVersion.NONE, FIRST, new Entry(Entry.Kind.CHANGE, new byte[7]));
        ours.acknowledge(there.self(), KEY, FIRST);
        ours.request(there.self(), KEY);
        ours.noVersion(there.self(), KEY);
        agenda.runUntil(SECOND);

        assertThat(receiver.events)
                .containsExactly("changed 7", "acknowledged true", "wanted " + KEY, "nothing " + KEY);
    }

    @Test
    void aStateThatIsTooLargeForOneMessageIsSentInFragments() {
        ours.fullState(there.self(), KEY, state(2_000_000), null);
        agenda.runUntil(SECOND);

        assertThat(receiver.states).hasSize(1);
        assertThat(receiver.states.getFirst().entries().getFirst().payload()).hasSize(2_000_000);
    }

    @Test
    void aStateThatThePreviousReleaseSendsInChunksArrives() {
        var encoded = Unpooled.buffer();
        VersionStore.writeWithBase(encoded, state(10_000), null);

        while (encoded.isReadable()) {
            var item = Unpooled.buffer().writeByte(ItemKind.VERSION).writeByte(6);
            Primitives.writeString(item, KEY);
            item.writeLong(1).writeBoolean(encoded.readerIndex() == 0);
            var chunk = encoded.readSlice(Math.min(1000, encoded.readableBytes()));
            receive(item.writeBoolean(!encoded.isReadable()).writeBytes(chunk));
        }

        assertThat(receiver.states).hasSize(1);
        assertThat(receiver.states.getFirst().entries().getFirst().payload()).hasSize(10_000);
    }

    @Test
    void messagesFromANodeWithoutAStorageIdAreIgnored() {
        storageId = 0;
        ours.fullState(there.self(), KEY, state(1), null);
        agenda.runUntil(SECOND);

        assertThat(receiver.states).isEmpty();
    }

    @Test
    void aVersionMessageForAQuorumActorIsMalformed() {
        var key = "quorum-3:/cart".getBytes(StandardCharsets.UTF_8);
        var item = Unpooled.buffer().writeByte(4).writeByte(key.length).writeBytes(key);

        assertThatThrownBy(() -> theirs.received(new VersionMessages.Sender(here.self(), 1), item))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("has no versions");
    }
}
