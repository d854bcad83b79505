package dev.casty.cluster.previous;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkedStatesTest {
    private final ChunkedStates chunks = new ChunkedStates();
    private final List<String> states = new ArrayList<>();

    private void add(long sender, long transfer, boolean isFirst, boolean isLast, String text) {
        var chunk = Unpooled.buffer().writeLong(transfer).writeBoolean(isFirst).writeBoolean(isLast);
        chunks.add(sender, chunk.writeBytes(text.getBytes(US_ASCII)), whole -> states.add(whole.toString(US_ASCII)));
    }

    @Test
    void theChunksOfEachSenderAreJoined() {
        add(1, 7, true, false, "a");
        add(2, 7, true, false, "x");
        add(1, 7, false, false, "b");
        add(2, 7, false, true, "y");
        add(1, 7, false, true, "c");

        assertThat(states).containsExactly("xy", "abc");
    }

    @Test
    void aTransferThatMayHaveLostAChunkIsDropped() {
        add(1, 7, true, false, "a");
        add(1, 8, false, true, "y");
        chunks.discard(1);
        add(1, 7, false, true, "c");

        assertThat(states).isEmpty();
    }
}
