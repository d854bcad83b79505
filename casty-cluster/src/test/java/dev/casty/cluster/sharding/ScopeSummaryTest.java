package dev.casty.cluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.shard.ShardedName;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScopeSummaryTest {
    private final ScopeSummary summary = new ScopeSummary();

    private static ScopedKind of(String path) {
        return Objects.requireNonNull(ScopedKind.of(path));
    }

    private void add(String path) {
        summary.add(of(path).kind(), of(path).scope());
    }

    @Test
    void aNameHasTheSameKindAndAnotherBitInEveryScope() {
        var all = Stream.concat(
                        Stream.of("/cart-1", "cluster:/cart-1"),
                        ShardedName.allOf("cart-1").map(ShardedName::key))
                .map(ScopeSummaryTest::of)
                .toList();

        assertThat(all)
                .extracting(ScopedKind::kind)
                .containsOnly(of("/cart-ada").kind());
        assertThat(all).extracting(ScopedKind::scope).doesNotHaveDuplicates();
    }

    @Test
    void childrenAndOtherJournalKeysHaveNoKind() {
        assertThat(Stream.of("/cart-1/line", "cluster:/cart-1/line", "quorum-3:/cart-1/line", "bound:/7"))
                .allMatch(each -> ScopedKind.of(each) == null);
    }

    @Test
    void namesWithoutAPrefixShareOneKind() {
        assertThat(of("/0f8fad5b-d9cb-469f-a165-70867728950e"))
                .isEqualTo(of("/ada"))
                .isNotEqualTo(of("/cart-1"));
    }

    @Test
    void onlyTheSameKindInAnotherScopeIsAConflict() {
        add("quorum-3:/cart-1");
        add("/stock-1");

        assertThat(summary.hasOtherScope(of("quorum-3:/cart-2"))).isFalse();
        assertThat(summary.hasOtherScope(of("quorum-5:/cart-2"))).isTrue();
    }

    @Test
    void aFullSummaryOmitsNothingAndFitsIntoTheSmallestMessage() {
        int kinds = 10 * ScopeSummary.MAX_KINDS;
        for (int i = 0; i < kinds; i++) {
            add("/user" + i + "-cart");
        }
        var bytes = Unpooled.buffer();
        summary.write(bytes);

        assertThat(bytes.readableBytes()).isLessThan(new MessageLimits(0).maxItemBytes());
        var read = ScopeSummary.read(bytes);
        for (int i = 0; i < kinds; i++) {
            assertThat(read.hasOtherScope(of("quorum-3:/user" + i + "-cart"))).isTrue();
        }
    }
}
