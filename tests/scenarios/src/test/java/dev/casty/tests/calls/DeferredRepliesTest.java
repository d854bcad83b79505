package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.testkit.Simulation;
import dev.casty.tests.calls.Applicant.Submit;
import dev.casty.tests.calls.Approver.Decide;
import dev.casty.tests.calls.Approver.Decision;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests calls whose replies come from a later handler, and how long receivers keep replies. */
@Slow
class DeferredRepliesTest {
    private final MemoryJournal journal = new MemoryJournal();
    private final Simulation simulation = Simulation.seeded(1, journal);

    @AfterEach
    void close() {
        simulation.close();
    }

    private ApplicantRef applicant() {
        return ApplicantRef.of(simulation.system(), "ada");
    }

    private void submitAndWait(@Nullable Duration timeout) {
        applicant().ask(new Submit("bob", 1, timeout));
        simulation.advance(Duration.ofMinutes(1));
        assertThat(inMemory()).isZero();
    }

    private void decide(Decision decision) {
        ApproverRef.of(simulation.system(), "bob").ask(new Decide(decision));
    }

    private long inMemory() {
        return simulation.system().inspector().actors(ActorQuery.all()).found();
    }

    private List<String> resultsAfter(Duration time) {
        simulation.advance(time);
        return applicant().ask(new Applicant.Results());
    }

    private List<EffectReport> effects() {
        return simulation
                .await(simulation.system().inspector().operations().effects(EffectFilter.all(), "", 10))
                .effects();
    }

    /** Ends the simulation, and returns the keys that are left. */
    private List<String> storedKeys() {
        simulation.close();
        try (var open = journal.open()) {
            return List.copyOf(open.keys());
        }
    }

    private StateParts storedParts(String key) {
        simulation.close();
        try (var open = journal.open()) {
            return StateParts.read(open.read(key).entries());
        }
    }

    @ParameterizedTest
    @EnumSource(Decision.class)
    void theDecisionReachesAPassivatedCallerAndIsThenReleased(Decision decision) {
        submitAndWait(null);
        decide(decision);
        simulation.advance(Duration.ofSeconds(6));
        assertThat(effects()).isEmpty();

        assertThat(resultsAfter(Duration.ofMinutes(15)))
                .containsExactly(
                        switch (decision) {
                            case APPROVE -> "0: Done[reply=1]";
                            case REJECT -> "0: Refused[reason=rejected]";
                            case RESIGN -> "0: Unknown[]";
                        });
        assertThat(storedKeys().contains("/approver-bob")).isEqualTo(decision != Decision.RESIGN);
        assertThat(storedParts("/approver-bob").requests().isEmpty()).isTrue();
    }

    @Test
    void aPassivatedCallerIsWokenAtItsDeadline() {
        submitAndWait(Duration.ofHours(1));
        simulation.advance(Duration.ofMinutes(58));
        assertThat(inMemory()).isZero();
        assertThat(effects()).hasSize(1);

        simulation.advance(Duration.ofSeconds(61));

        assertThat(effects()).isEmpty();
        assertThat(resultsAfter(Duration.ZERO)).containsExactly("0: Unknown[]");
    }

    @Test
    void aDeadlineIsKeptIfTheClockIsSetBackWhileTheCallerIsPassivated() {
        submitAndWait(Duration.ofHours(1));
        simulation.setClock(Duration.ofDays(-30));
        simulation.advance(Duration.ofMinutes(62));

        assertThat(effects()).isEmpty();
    }

    @Test
    void aStoredReplyThatLacksItsCallersAddressIsFetchedWhenTheCallerWakes() {
        submitAndWait(Duration.ofDays(30));
        long simulatedMillis = simulation.system().clock().millis();
        simulation.close();
        StoredForms.forgetCallers(journal, "/approver-bob");
        StoredForms.datePromises(
                journal,
                "/applicant-ada",
                simulatedMillis + Duration.ofHours(23).toMillis());

        Simulation.run(2, journal, later -> {
            ApproverRef.of(later.system(), "bob").ask(new Decide(Decision.APPROVE));
            later.advance(Duration.ofDays(1));

            assertThat(ApplicantRef.of(later.system(), "ada").ask(new Applicant.Results()))
                    .containsExactly("0: Done[reply=1]");
        });
    }

    @Test
    void neitherSideOfAPromisedCallIsWokenBeforeItsDeadline() {
        long deadline =
                simulation.system().clock().millis() + Duration.ofDays(30).toMillis();
        submitAndWait(Duration.ofDays(30));

        assertThat(resultsAfter(Duration.ofMinutes(1))).isEmpty();
        simulation.advance(Duration.ofMillis(100));

        assertThat(inMemory()).as("only the caller, which was asked").isOne();
        simulation.advance(Duration.ofMinutes(1));
        simulation.close();
        try (var open = journal.open()) {
            assertThat(WakeTime.of(
                            open.read("/applicant-ada").entries().getLast().payload()))
                    .isBetween(deadline, deadline + 1_000);
        }
    }

    @Test
    void aTimelyDeferredReplyOutlastsDowntimeBeyondTheDeadline() {
        submitAndWait(Duration.ofHours(1));
        simulation.slowDisk(Duration.ofMillis(50), Duration.ofMillis(50));
        decide(Decision.APPROVE);
        simulation.setClock(Duration.ofDays(3));
        simulation.crash();

        assertThat(resultsAfter(Duration.ofSeconds(10))).containsExactly("0: Done[reply=1]");
    }

    @Test
    void aDeletedCallerWaitsWithoutMemoryAndLeavesNothing() {
        applicant().ask(new Submit("bob", 1, null));
        applicant().ask(new Applicant.Leave());
        simulation.advance(Duration.ofHours(1));
        assertThat(inMemory()).isZero();

        decide(Decision.APPROVE);
        simulation.advance(Duration.ofMinutes(1));

        assertThat(simulation.events().received(SystemEvent.DeadLetter.class)).hasSize(1);
        assertThat(storedKeys()).containsExactly("/approver-bob");
    }

    @Test
    void aCallThatAnOperatorDropsIsUnknownAndItsLateReplyIsReleased() {
        submitAndWait(null);
        var repair = simulation
                .system()
                .inspector()
                .operations()
                .repair(RepairAction.DROP, EffectFilter.only(effects().getFirst()));
        assertThat(simulation.await(repair).repaired()).isOne();
        simulation.advance(Duration.ofMinutes(1));
        decide(Decision.APPROVE);

        assertThat(resultsAfter(Duration.ofMinutes(1))).containsExactly("0: Unknown[]");
        assertThat(storedParts("/approver-bob").requests().isEmpty()).isTrue();
    }

    @Test
    void anOperatorCanDropAReplyThatItsCallerHasYetToFetch() {
        submitAndWait(null);
        simulation.slowDisk(Duration.ofSeconds(1), Duration.ofSeconds(1));
        decide(Decision.APPROVE);
        var reply = effects().stream()
                .filter(each -> each.actor().equals("/approver-bob"))
                .findFirst()
                .orElseThrow();
        assertThat(reply.receiver()).isEqualTo("/applicant-ada");

        var repair = simulation.system().inspector().operations().repair(RepairAction.DROP, EffectFilter.only(reply));

        assertThat(simulation.await(repair).repaired()).isOne();
        simulation.advance(Duration.ofMinutes(1));
        assertThat(inMemory()).isZero();
    }

    @Test
    void manyWaitingCallsDoNotShutOutTheCallThatAnswersThem() {
        int calls = Depth.of(500, 10_001, 10_001);
        applicant().ask(new Submit("bob", calls, null));
        simulation.advance(Duration.ofMinutes(1));
        applicant().ask(new Applicant.Escalate("bob"), Duration.ofMinutes(1));

        assertThat(resultsAfter(Duration.ofMinutes(1))).hasSize(calls + 1).allMatch(each -> each.contains("Done"));
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS"})
    void largeRepliesAreReleasedAndDoNotBlockADeletion(Storage storage) {
        Site.run(storage, 1, site -> {
            var applicant = ApplicantRef.of(site.system(), "ada");
            var approver = ApproverRef.of(site.system(), "bob");
            applicant.ask(new Applicant.RequestQuotes("bob", 60, 100_000));
            site.advance(Duration.ofSeconds(10));
            assertThat(applicant.ask(new Applicant.Results())).hasSize(60).containsOnly("quote of 100000");

            approver.ask(new Decide(Decision.RESIGN)); // the tombstone must fit into a replica's entry

            assertThat(ApproverRef.find(site.system(), "bob")).isEmpty();
        });
    }

    @Test
    void aReceiverHoldsBackACallerWhoseRepliesAreNotCommitted() {
        simulation.slowDisk(Duration.ofSeconds(1), Duration.ofSeconds(1));
        applicant().ask(new Applicant.RequestQuotes("bob", 60, 100_000));
        simulation.advance(Duration.ofMillis(1_500));

        assertThat(storedParts("/approver-bob").requests().all()).hasSizeBetween(1, 11);
    }
}
