package dev.casty.tests.guarantees.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.Carried;
import dev.casty.tests.guarantees.trace.Observation.DeadLetter;
import dev.casty.tests.guarantees.trace.Observation.Deployed;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Inspected;
import dev.casty.tests.guarantees.trace.Observation.Limited;
import dev.casty.tests.guarantees.trace.Observation.Parked;
import dev.casty.tests.guarantees.trace.Observation.Resolved;
import dev.casty.tests.guarantees.trace.Observation.Tombstone;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the oracle notices each way to break the destination, the value or the terms of an effect. */
class PromisesTest {
    private final TraceBuilder trace = new TraceBuilder();
    private int sender;

    /** Commits a request to the actor "a", and returns its effect for the actor "b". */
    private Effect commit(Command.Terms terms, Command... body) {
        return commit(new Command.Deliver("b", terms, List.of(body)));
    }

    private Effect commit(Command command) {
        var attempt = trace.request("a", sender, command);
        sender = attempt.id();
        return trace.effect(attempt, 0);
    }

    private List<Kind> read(int receiver) {
        trace.read("a", sender);
        trace.read("b", receiver);
        return trace.violations();
    }

    private void assertViolation(int receiver, @Nullable Kind expected) {
        assertThat(read(receiver)).isEqualTo(Stream.ofNullable(expected).toList());
    }

    private void deploy() {
        trace.add(at -> new Deployed(at, new Action.Deploy(Release.COMPATIBLE, true, false)));
        trace.add(at -> new Injected(at, Fault.CRASH));
    }

    @Test
    void anEventMustReachTheFollowerThatItNames() {
        trace.attempt(commit(Command.Terms.EVENT), "c", 0, Observation.Result.HANDLED);

        assertViolation(0, Kind.MISROUTED);
    }

    @Test
    void anEventMustNotReachAFollowerThatWasAddedLater() {
        var event = commit(new Command.Call(Command.Style.EVENT, 0, List.of()));
        trace.add(at -> new Called(at, "added", 1, event.id(), "id", true));

        assertViolation(0, Kind.MISROUTED);
    }

    @ParameterizedTest
    @CsvSource({"7, 100, 1,", "0, 100, 1, VALUE_CHANGED", "7, 99, 1, VALUE_CHANGED", "7, 100, 2, VALUE_CHANGED"})
    void aValueIsReadAsItWasWritten(long amount, int length, int hash, Kind expected) {
        int effect = commit(Command.Terms.PLAIN).id();
        trace.add(at -> new Carried(at, effect, 7, 100, 1));
        trace.add(at -> new Carried(at, effect, amount, length, hash));

        assertViolation(0, expected);
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN, FAILED, GIVEN_UP",
        "EVENT, FAILED, GIVEN_UP",
        "COMPENSATION, FAILED, GIVEN_UP",
        "EVENT, REFUSED,"
    })
    void onlyARefusalEndsAnEffectWithoutALimit(Command.Terms terms, Observation.Result result, Kind expected) {
        var effect = commit(terms);
        trace.attempt(effect, 0, result);
        trace.add(at -> new DeadLetter(at, "b", effect.id()));

        assertViolation(0, expected);
    }

    @ParameterizedTest
    @CsvSource({"COMPENSATION, true,", "PLAIN, false, DELIVERY_LOST"})
    void theLateReplyToAWithdrawnAttemptNeitherEndsAnEffectNorExcusesItsLoss(
            Command.Terms terms, boolean isHandled, Kind expected) {
        var effect = commit(terms);
        trace.add(at -> new DeadLetter(at, "asker", effect.id()));
        int head = isHandled ? trace.handle(effect, 0) : 0;
        trace.settle();

        assertViolation(head, expected);
    }

    @ParameterizedTest
    @CsvSource({"3, 3,", "3, 2, RETRY_LIMIT_CHANGED", "1, 1,", "1, 3, RETRY_LIMIT_CHANGED"})
    void aDeliveryKeepsTheLimitOfTheReleaseThatCreatedIt(int limit, int failures, Kind expected) {
        var effect = commit(Command.Terms.PLAIN);
        trace.add(at -> new Limited(at, effect.id(), limit));
        deploy();
        IntStream.range(0, failures).forEach(_ -> trace.attempt(effect, 0, Observation.Result.FAILED));
        trace.add(at -> new Inspected(at, "a", Set.of(), List.of(new Parked("id-" + effect.id(), "b"))));

        assertViolation(0, expected);
    }

    @ParameterizedTest
    @CsvSource({"false,", "true, UNSTASHED_EFFECT_OVERTAKEN"})
    void anEventMayPassAStashedOneOnlyUntilThatIsUnstashed(boolean unstashesFirst, Kind expected) {
        var first = commit(Command.Terms.EVENT, new Command.Stash());
        var second = commit(Command.Terms.EVENT);
        int head = trace.attempt(first, 0, Observation.Result.STASHED).id();
        head = unstashesFirst ? head : trace.handle(second, head);
        head = trace.request("b", head, new Command.Unstash()).id();
        head = unstashesFirst ? trace.handle(second, head) : head;

        assertViolation(trace.handle(first, head), expected);
    }

    @ParameterizedTest
    @CsvSource({"false,", "true, STASH_DROPPED_BY_DELETION"})
    void aDeletionMayEndAStashedDeliveryButNotAnUnstashedOne(boolean unstashes, Kind expected) {
        var delivery = commit(Command.Terms.COMPENSATION, new Command.Stash());
        int head = trace.attempt(delivery, 0, Observation.Result.STASHED).id();
        var first = unstashes ? new Command.Unstash() : new Command.Change();
        trace.release(trace.request("b", head, first, new Command.Delete()).id());
        trace.add(at -> new Observation.Warning(
                at, "Delivery for /b may have been dead-lettered: it was stashed when the actor deleted its state"));
        trace.settle();

        assertViolation(0, expected);
    }

    @ParameterizedTest
    @CsvSource({"true,", "false, RECEIVER_CREATED"})
    void aDeliveryToAnExistingActorNeverCreatesIt(boolean exists, Kind expected) {
        int head = exists ? trace.request("b", 0).id() : 0;

        assertViolation(trace.handle(commit(Command.Terms.IF_EXISTS), head), expected);
    }

    @ParameterizedTest
    @CsvSource({"false,", "true, NEEDLESS_DEAD_LETTER"})
    void aDeliveryToAnExistingActorIsDeadLetteredOnlyIfThereIsNone(boolean exists, Kind expected) {
        int head = exists ? trace.request("b", 0).id() : 0;
        var effect = commit(Command.Terms.IF_EXISTS);
        trace.add(at -> new DeadLetter(at, "b", effect.id()));
        trace.settle();

        assertViolation(head, expected);
    }

    @ParameterizedTest
    @CsvSource({"1000,", "0, WRONG_RESULT"})
    void onlyACallWithADeadlineTimesOut(int millis, Kind expected) {
        var call = commit(new Command.Invoke("b", millis, false, List.of()));
        trace.add(at -> new Resolved(at, call.id(), 0, false, true));

        assertViolation(0, expected);
    }

    @ParameterizedTest
    @CsvSource({"100, false,", "15000, false, RECEIVER_HELD_UP", "15000, true,"})
    void onlyAFaultDelaysADeliveryBetweenIdleActors(int delayMillis, boolean hasFault, Kind expected) {
        commit(new Command.Deliver("slow", List.of(new Command.Block(15_000))));
        var effect = commit(Command.Terms.PLAIN);
        if (hasFault) {
            deploy();
        }
        trace.advance(delayMillis);

        assertViolation(trace.handle(effect, 0), expected);
    }

    @ParameterizedTest
    @CsvSource({"EVENT,", "PLAIN, LARGE_VALUE_REMAINS"})
    void aTombstoneKeepsNoLargeValueExceptInEvents(Command.Terms terms, Kind expected) {
        int head = trace.handle(commit(terms, new Command.Carry(60)), 0);
        trace.add(at -> new Tombstone(at, "a", 62_000));

        assertViolation(head, expected);
    }

    @ParameterizedTest
    @CsvSource({"1000,", "0, DELIVERY_LOST"})
    void aCallWithoutADeadlineMustReachItsReceiver(int millis, Kind expected) {
        commit(new Command.Invoke("b", millis, false, List.of()));
        trace.settle();

        assertViolation(0, expected);
    }
}
