package dev.casty.cluster.replicated.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PaxosCodecTest {
    private static final int RANDOM_INPUTS = Depth.scaled(200_000);
    private static final Ballot BALLOT = new Ballot(7, Long.MIN_VALUE);
    private static final Register REGISTER = new Register(3, new byte[] {1, 2, 3});
    private static final List<PaxosMessage> MESSAGES = List.of(
            new PaxosMessage.Prepare("lease/1", BALLOT),
            new PaxosMessage.Accept("stores", BALLOT, REGISTER),
            new PaxosMessage.Promise("stores", BALLOT, Ballot.NONE, Register.EMPTY),
            new PaxosMessage.Accepted("stores", BALLOT),
            new PaxosMessage.Rejected("stores", BALLOT, new Ballot(8, 1)),
            new PaxosMessage.ListNames("", BALLOT),
            new PaxosMessage.ReadValue("lease/1", BALLOT),
            new PaxosMessage.ReadResult("lease/1", BALLOT, REGISTER, Ballot.UNKNOWN),
            new PaxosMessage.Names("", BALLOT, List.of("lease/1", "stores"), true));

    @Test
    void messagesSurviveARoundTrip() {
        for (var message : MESSAGES) {
            var bytes = Unpooled.buffer();
            PaxosCodec.write(bytes, message);
            assertThat(PaxosCodec.read(bytes)).isEqualTo(message);
            assertThat(bytes.isReadable()).isFalse();
        }
    }

    @Test
    void corruptInputIsDecodedOrRejectedAsMalformed() {
        Seeds.forEach(RANDOM_INPUTS, seed -> {
            var random = new SplittableRandom(seed);
            var bytes = Unpooled.buffer();
            PaxosCodec.write(bytes, MESSAGES.get(random.nextInt(MESSAGES.size())));
            var input = ByteBufUtil.getBytes(bytes);
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                input[random.nextInt(input.length)] = (byte) random.nextInt();
            }
            try {
                PaxosCodec.read(Unpooled.wrappedBuffer(input, 0, random.nextInt(input.length + 1)));
            } catch (MalformedException expected) {
                assertThat(expected.getMessage()).isNotBlank();
            }
        });
    }
}
