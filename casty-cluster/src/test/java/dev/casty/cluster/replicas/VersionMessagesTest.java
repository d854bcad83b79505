package dev.casty.cluster.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.versions.Version;
import dev.casty.cluster.versions.Versioned;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.journal.Entry;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VersionMessagesTest {
    private static final String KEY = "one-3:/cart";
    private static final Limits LIMITS = new Limits(1000);
    private static final long SECOND = 1_000_000_000;
    private static final Version FIRST = Version.NONE.changed(1, 1);

    private final Agenda agenda = new Agenda();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode there = here.another();
    private final Heard heard = new Heard();
    private final VersionMessages ours = new VersionMessages(here.links(), LIMITS, new Heard());
    private final VersionMessages theirs = new VersionMessages(there.links(), LIMITS, heard);
    private long store = 1;

    private static final class Heard implements VersionMessages.Receiver {
        private final List<Versioned> copies = new ArrayList<>();
        private final List<String> words = new ArrayList<>();

        @Override
        public void copy(VersionMessages.Sender from, String key, Versioned theirs, @Nullable Versioned base) {
            copies.add(theirs);
        }

        @Override
        public void change(VersionMessages.Sender from, String key, Version before, Version after, Entry entry) {
            words.add("changed " + entry.payload().length);
        }

        @Override
        public void acknowledged(VersionMessages.Sender from, String key, Version version) {
            words.add("acknowledged " + version.equals(FIRST));
        }

        @Override
        public void wanted(VersionMessages.Sender from, String key) {
            words.add("wanted " + key);
        }

        @Override
        public void nothing(VersionMessages.Sender from, String key) {
            words.add("nothing " + key);
        }
    }

    @BeforeEach
    void connect() {
        there.onItem((from, item) -> {
            assertThat(item.readByte()).isEqualTo((byte) ItemKind.VERSION);
            theirs.received(new VersionMessages.Sender(from.peer(), store), item);
        });
    }

    private static Versioned state(int bytes) {
        return Versioned.NOTHING.with(new Entry(Entry.Kind.SNAPSHOT, new byte[bytes]), FIRST);
    }

    @Test
    void eachKindOfMessageReachesTheReceiver() {
        ours.change(there.self(), KEY, Version.NONE, FIRST, new Entry(Entry.Kind.CHANGE, new byte[7]));
        ours.acknowledge(there.self(), KEY, FIRST);
        ours.want(there.self(), KEY);
        ours.nothing(there.self(), KEY);
        agenda.runUntil(SECOND);

        assertThat(heard.words).containsExactly("changed 7", "acknowledged true", "wanted " + KEY, "nothing " + KEY);
    }

    @Test
    void aStateThatIsTooLargeForOneMessageIsSentInChunks() {
        ours.copy(there.self(), KEY, state(10_000), null);
        agenda.runUntil(SECOND);

        assertThat(heard.copies).hasSize(1);
        assertThat(heard.copies.getFirst().entries().getFirst().payload()).hasSize(10_000);
    }

    @Test
    void messagesFromANodeWithoutAStorageIdAreIgnored() {
        store = 0;
        ours.copy(there.self(), KEY, state(1), null);
        agenda.runUntil(SECOND);

        assertThat(heard.copies).isEmpty();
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
