package dev.casty.runtime.cell.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EvictedIdsTest {
    private static final long LIMIT_BYTES = 1_000;

    private static final class Wallet {}

    private static final class Cart {}

    private long nowSeconds;
    private final EvictedIds ids = new EvictedIds(() -> TimeUnit.SECONDS.toNanos(nowSeconds));
    private final List<Runnable> logLines = new ArrayList<>();

    private void evict(long second, Class<?> actor, long bytes) {
        nowSeconds = second;
        ids.add(actor, bytes, LIMIT_BYTES, logLines);
    }

    @Test
    void theWarningNamesTheClassWithMostIdsAndIsLoggedOnce() {
        evict(0, Wallet.class, 800);
        assertThat(ids.health()).isEmpty();

        evict(10, Cart.class, 300);
        evict(20, Cart.class, 100);

        assertThat(ids.health().orElseThrow().text()).contains("mainly those of Wallet");
        assertThat(logLines).hasSize(1);
    }

    @Test
    void occasionalEvictionsDoNotAddUp() {
        for (int minute = 0; minute < 10; minute++) {
            evict(minute * 61L, Wallet.class, 800);
        }

        assertThat(ids.health()).isEmpty();
    }

    @Test
    void theWarningEndsAfterTheShortage() {
        evict(0, Wallet.class, 2_000);

        nowSeconds = 120;
        assertThat(ids.health()).isPresent();
        nowSeconds = 121;
        assertThat(ids.health()).isEmpty();
    }
}
