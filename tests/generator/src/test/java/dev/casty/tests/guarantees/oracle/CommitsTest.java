package dev.casty.tests.guarantees.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Spawned;
import dev.casty.tests.guarantees.trace.Observation.Started;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the oracle tells committed attempts from speculative ones. */
class CommitsTest {
    private static final Command DELIVER = new Command.Deliver("b", List.of());

    private final TraceBuilder trace = new TraceBuilder();

    @Test
    void anUnacknowledgedAttemptMayBeLostWithItsEffects() {
        trace.request("a", 0, DELIVER);
        trace.settle();
        trace.read("a", 0);
        trace.read("b", 0);

        assertThat(trace.violations()).isEmpty();
    }

    @Test
    void anAcknowledgedAttemptMustSurvive() {
        trace.release(trace.request("a", 0).id());
        trace.read("a", 0);

        assertThat(trace.violations()).containsExactly(Kind.COMMITTED_CHANGE_LOST);
    }

    @Test
    void aDeliveryMustNotLeaveBeforeItsCommit() {
        var lost = trace.request("a", 0, DELIVER);
        trace.handle(trace.effect(lost, 0), 0);
        trace.read("a", 0);

        assertThat(trace.violations()).containsExactly(Kind.EFFECT_WITHOUT_COMMIT);
    }

    @Test
    void aFailedAttemptMustBeRolledBack() {
        var delivery = trace.effect(trace.request("a", 0, DELIVER), 0);
        trace.read("b", trace.attempt(delivery, 0, Result.FAILED).id());

        assertThat(trace.violations()).containsExactly(Kind.PARTIAL_STATE);
    }

    @Test
    void aStateMustHaveTheChangesOfItsAttempts() {
        trace.read("a", trace.request("a", 0, new Command.Change()).id());

        assertThat(trace.violations()).containsExactly(Kind.PARTIAL_STATE);
    }

    @Test
    void aDeletionWithoutAcknowledgmentExplainsAnEmptyState() {
        int first = trace.request("a", 0).id();
        trace.release(first);
        trace.request("a", first, new Command.Delete());
        trace.read("a", 0);

        assertThat(trace.violations()).isEmpty();
    }

    @Test
    void anAcknowledgedDeletionIsFinal() {
        int first = trace.request("a", 0).id();
        trace.release(trace.request("a", first, new Command.Delete()).id());
        trace.read("a", first);

        assertThat(trace.violations()).containsExactly(Kind.DELETED_STATE_RETURNS);
    }

    @Test
    void onlyASpawnOrAMessageStartsADeletedActor() {
        trace.release(trace.request("a", 0, new Command.Delete()).id());
        trace.release(trace.request("b", 0, new Command.Delete()).id());
        trace.add(at -> new Spawned(at, "b"));
        trace.add(at -> new Started(at, "a", 0));
        trace.add(at -> new Started(at, "b", 0));

        assertThat(trace.violations()).containsExactly(Kind.DELETED_ACTOR_STARTS);
    }

    @Test
    void aRestoreMayUndoAcknowledgedAttempts() {
        int backup = trace.now().id();
        trace.release(trace.request("a", 0).id());
        trace.add(at -> new Rewound(at, backup, ""));
        trace.read("a", 0);

        assertThat(trace.violations()).isEmpty();
    }

    @Test
    void anActorMustNotContinueFromLostCommits() {
        int backup = trace.now().id();
        int lost = trace.request("a", 0).id();
        trace.add(at -> new Rewound(at, backup, ""));
        trace.read("a", lost);

        assertThat(trace.violations()).containsExactly(Kind.LOST_STATE_SURVIVES);
    }

    @Test
    void aLostTransferIsLostWhole() {
        int backup = trace.add(at -> new Injected(at, Fault.LOST_COMMITS)).id();
        var transfer = trace.effect(trace.request("a", 0, DELIVER), 0);
        trace.add(at -> new Rewound(at, backup, ""));
        trace.read("b", trace.handle(transfer, 0));
        trace.read("a", 0);

        assertThat(trace.violations()).containsExactly(Kind.TRANSFER_HALF_LOST);
    }
}
