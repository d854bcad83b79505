package dev.casty.runtime.storage.file.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ByteArenaTest {
    private static final int CHAINS = 20;
    private static final int MAX_BYTES = 400;

    private final ByteArena chains = new ByteArena();
    private final byte[][] expected = new byte[CHAINS][0];

    private void change(SplittableRandom random) {
        int chain = random.nextInt(CHAINS);
        var before = expected[chain];
        var bytes = new byte[random.nextInt(MAX_BYTES)];
        random.nextBytes(bytes);
        if (random.nextBoolean() && before.length < MAX_BYTES) {
            chains.append(chain, bytes, bytes.length);
            expected[chain] = Arrays.copyOf(before, before.length + bytes.length);
            System.arraycopy(bytes, 0, expected[chain], before.length, bytes.length);
        } else {
            int same = random.nextInt(Math.min(before.length, bytes.length) + 1);
            System.arraycopy(before, 0, bytes, 0, same);
            chains.write(chain, bytes, same, bytes.length);
            expected[chain] = bytes;
        }
    }

    private byte[] read(int chain) {
        var bytes = new byte[chains.length(chain)];
        chains.read(chain, bytes);
        return bytes;
    }

    @Test
    void eachChainHoldsTheBytesLastWritten() {
        Seeds.once(seed -> {
            for (int i = 0; i < CHAINS; i++) {
                chains.add();
            }
            var random = new SplittableRandom(seed);
            for (int step = 0; step < Depth.scaled(20_000); step++) {
                change(random);
                int chain = random.nextInt(CHAINS);
                assertThat(read(chain)).as("step " + step).isEqualTo(expected[chain]);
            }
            for (int i = 0; i < CHAINS; i++) {
                assertThat(read(i)).isEqualTo(expected[i]);
            }
        });
    }

    @Test
    void blocksFreedByOneChainAreReusedByAnother() {
        chains.add();
        chains.add();
        long empty = chains.bytes();
        chains.append(0, new byte[10_000], 10_000);
        long full = chains.bytes();
        chains.write(0, new byte[0], 0, 0);
        assertThat(chains.bytes()).isEqualTo(empty);
        chains.append(1, new byte[10_000], 10_000);
        assertThat(chains.bytes()).isEqualTo(full);
    }
}
