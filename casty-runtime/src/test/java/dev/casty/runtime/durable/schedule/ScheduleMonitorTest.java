package dev.casty.runtime.durable.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ScheduleMonitorTest {
    @Test
    void theFailureOfAnOlderNodeAsksForAnUpgrade() {
        var failure = new IllegalStateException(
                "quorum-3:/casty.schedule-nightly can't be created on node-1:7002: there is no actor class"
                        + " casty.Schedule on this node: deploy the application that contains it here too");

        assertThat(ScheduleMonitor.explain(failure))
                .endsWith("on node-1:7002, whose version of Casty has no schedules. Upgrade that node");
    }

    @Test
    void otherFailuresKeepTheirText() {
        assertThat(ScheduleMonitor.explain(new CompletionException(new IllegalStateException("the disk is full"))))
                .isEqualTo("the disk is full");
    }
}
