package dev.casty.cluster.replicated.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.replicated.versions.VectorVersion.Relation;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class VectorVersionTest {
    @Test
    void aWriteMakesAVersionNewer() {
        var one = VectorVersion.NONE.incremented(1, 100);
        var two = one.incremented(2, 50);
        assertThat(two.relationTo(one)).isEqualTo(Relation.NEWER);
        assertThat(one.relationTo(two)).isEqualTo(Relation.OLDER);
        assertThat(two.isLaterThan(one)).as("although the wall clock went back").isTrue();
        assertThat(one.relationTo(VectorVersion.NONE.incremented(1, 7))).isEqualTo(Relation.SAME);
    }

    @Test
    void independentWritesAreConcurrentUntilMerged() {
        var common = VectorVersion.NONE.incremented(1, 100);
        var left = common.incremented(1, 200);
        var right = common.incremented(2, 150);
        assertThat(left.relationTo(right)).isEqualTo(Relation.CONCURRENT);
        assertThat(right.relationTo(left)).isEqualTo(Relation.CONCURRENT);
        var both = left.merged(right);
        assertThat(both.includes(left)).isTrue();
        assertThat(both.includes(right)).isTrue();
        assertThat(both).isEqualTo(right.merged(left));
        assertThat(both.writer()).isEqualTo(1);
    }

    @Test
    void theGreaterStorageIdBreaksATie() {
        var left = VectorVersion.NONE.incremented(1, 100);
        var right = VectorVersion.NONE.incremented(2, 100);
        assertThat(right.isLaterThan(left)).isTrue();
        assertThat(left.isLaterThan(right)).isFalse();
    }

    @Test
    void relationsAreConsistentInRandomHistories() {
        Seeds.forEach(Depth.scaled(500), seed -> {
            var random = new SplittableRandom(seed);
            var versions = new ArrayList<VectorVersion>(List.of(VectorVersion.NONE));
            for (int step = 0; step < 20; step++) {
                var one = versions.get(random.nextInt(versions.size()));
                var other = versions.get(random.nextInt(versions.size()));
                // A node never writes twice to the same version; it continues from its newest.
                var next = random.nextBoolean()
                        ? one.merged(other)
                        : newestOf(versions, random.nextInt(3)).merged(one).incremented(random.nextInt(1) + 1, step);
                assertThat(next.includes(one)).isTrue();
                versions.add(next);
            }
            for (var a : versions) {
                for (var b : versions) {
                    assertThat(a.relationTo(b) == Relation.NEWER).isEqualTo(b.relationTo(a) == Relation.OLDER);
                    assertThat(a.merged(b).counters()).isEqualTo(b.merged(a).counters());
                    assertThat(a.isLaterThan(b) && b.isLaterThan(a)).isFalse();
                }
            }
        });
    }

    private static VectorVersion newestOf(List<VectorVersion> versions, int back) {
        return versions.get(Math.max(0, versions.size() - 1 - back));
    }

    @Test
    void versionedStatesSurviveARoundTripAndCorruptInputIsRejected() {
        var version = VectorVersion.NONE.incremented(Long.MAX_VALUE, 100).incremented(-1, 200);
        var state = new VersionedState(version, 7, List.of(new Entry(Entry.Kind.SNAPSHOT, new byte[] {1, 2})));
        var bytes = Unpooled.buffer();
        state.write(bytes);
        var written = ByteBufUtil.getBytes(bytes);
        var read = VersionedState.read(bytes);
        assertThat(read.version()).isEqualTo(version);
        assertThat(read.sequence()).isEqualTo(7);
        assertThat(read.entries().getFirst().payload()).containsExactly(1, 2);
        Seeds.forEach(Depth.scaled(100_000), seed -> {
            var random = new SplittableRandom(seed);
            var noise = written.clone();
            noise[random.nextInt(noise.length)] = (byte) random.nextInt();
            try {
                VersionedState.read(Unpooled.wrappedBuffer(noise, 0, random.nextInt(noise.length + 1)));
            } catch (MalformedException expected) {
                assertThat(expected.getMessage()).isNotBlank();
            }
        });
    }
}
