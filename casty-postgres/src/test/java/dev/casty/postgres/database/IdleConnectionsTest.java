package dev.casty.postgres.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleConnectionsTest {
    private final List<String> closed = new ArrayList<>();
    private long now;
    private final IdleConnections<String> idle = new IdleConnections<>(closed::add, () -> now);

    @Test
    void aConnectionThatAFirewallMayHaveForgottenIsClosedInsteadOfUsed() {
        idle.add("old");
        now += IdleConnections.MAX_IDLE_NANOS;
        idle.add("recent");
        now++;

        assertThat(idle.take()).isEqualTo("recent");
        assertThat(idle.take()).isNull();
        assertThat(closed).containsExactly("old");
    }

    @Test
    void aConnectionThatReturnsAfterTheEndIsClosed() {
        idle.close();
        idle.add("late");

        assertThat(closed).containsExactly("late");
    }
}
