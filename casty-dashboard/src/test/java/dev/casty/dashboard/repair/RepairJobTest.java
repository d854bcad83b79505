package dev.casty.dashboard.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.dashboard.web.AuditLog;
import dev.casty.inspect.RepairResult;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepairJobTest {
    private final CompletableFuture<RepairResult> repair = new CompletableFuture<>();
    private final RepairJob job = new RepairJob("shop", "ada", Map.of("action", "resend"));

    @BeforeEach
    void repairOneBatch() {
        RepairJob.Work work = (progress, note) -> {
            progress.accept(new RepairResult(7, 0, 0, List.of()));
            return repair;
        };
        job.run(work, new AuditLog());
    }

    @Test
    void aStopCancelsTheRepairAndKeepsItsProgress() {
        assertThat(job.toJson().toString()).contains("state=running, repaired=7");

        job.stop();

        assertThat(repair).isCancelled();
        assertThat(job.toJson().toString()).contains("state=stopped, repaired=7");
    }

    @Test
    void aFailureIsReportedWithTheProgressBeforeIt() {
        repair.completeExceptionally(new IllegalStateException("the system is closed"));

        assertThat(job.toJson().toString()).contains("state=incomplete, repaired=7", "the system is closed");
    }
}
