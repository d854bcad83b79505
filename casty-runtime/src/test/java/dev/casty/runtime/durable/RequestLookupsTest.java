package dev.casty.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry;
import dev.casty.runtime.actor.ask.FakeActor;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.manual.ManualDispatcher;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lookup that has missed a row must never make its request look new. */
class RequestLookupsTest {
    private final StubActor actor = new StubActor();
    private final Map<String, RequestRow> table = new HashMap<>();
    private final SlowJournal journal = new SlowJournal();
    private final JournalAppender appender =
            new JournalAppender(actor, "/account", journal, new ManualDispatcher(), null);
    private final RequestLookups lookups = new RequestLookups(new Store(), "/account", appender);

    @BeforeEach
    void activate() {
        lookups.reset();
    }

    @Test
    void anIdStaysRecentForALookupThatStartedBeforeItsCommit() {
        var repetition = queue("a");
        commit("a");

        assertThat(rowOf(repetition)).isNull();
        assertThat(lookups.isRecent("a")).isTrue();
    }

    @Test
    void aLookupIsRepeatedIfANewerOneHasOvertakenIt() {
        var repetition = queue("a");
        commit("a");

        assertThat(rowOf(queue("b"))).isNull();

        assertThat(lookups.isRecent("a")).isFalse();
        assertThat(rowOf(repetition)).isNotNull();
    }

    @Test
    void aLookupIsRepeatedIfAnIdleActorHasForgottenItsRecentIds() {
        var repetition = queue("a");
        commit("a");

        lookups.forgetDurable();

        assertThat(lookups.isRecent("a")).isFalse();
        assertThat(rowOf(repetition)).isNotNull();
    }

    @Test
    void anIdStaysRecentForALookupAheadOfAHoldUntilThatIsAbandoned() {
        var _ = lookups.startAhead("a");
        commit("a");

        lookups.dropAbandoned();
        rowOf(queue("b"));
        assertThat(lookups.isRecent("a")).isTrue();

        lookups.dropAbandoned();
        rowOf(queue("c"));
        assertThat(lookups.isRecent("a")).isFalse();
        assertThat(lookups.takeAhead("a")).isNull();
    }

    @Test
    void aLookupAheadOfAHoldDoesNotKeepARolledBackIdFromBeingUsed() {
        var _ = lookups.startAhead("other");
        commit("a");
        lookups.added("rolled back");

        assertThat(rowOf(queue("rolled back"))).isNull();
        assertThat(lookups.isRecent("rolled back")).isFalse();
    }

    @Test
    void aTransactionsSecondAskDoesNotForgetTheIdOfItsFirst() {
        actor.isInTransaction = true;
        lookups.added("a");

        rowOf(queue("a;ask=1"));

        assertThat(lookups.isRecent("a")).isTrue();
    }

    private RequestAttempt queue(String id) {
        var attempt = new RequestAttempt(
                "pay",
                new FakeActor("/account"),
                new RequestTag(RequestTag.Kind.ID, id, 0),
                new EventBus("system", () -> 0, Runnable::run),
                new PatientCaller());
        lookups.start(attempt);
        return attempt;
    }

    private void commit(String id) {
        lookups.added(id);
        appender.append(Entry.Kind.CHANGE, new byte[] {1}, Attachments.NONE);
        table.put(id, new RequestRow("/account", id, "Pay", null, null, 0));
        journal.receipts.getLast().safe();
    }

    private @Nullable RequestRow rowOf(RequestAttempt attempt) {
        assertThat(lookups.mustWait(attempt, () -> {})).isFalse();
        return lookups.rowOf(attempt);
    }

    private static final class PatientCaller implements RequestAttempt.Caller {
        @Override
        public long nanosLeft() {
            return Long.MAX_VALUE;
        }

        @Override
        public void onOutcome(RequestAttempt attempt, @Nullable Object reply, @Nullable Throwable failure) {}
    }

    private final class Store implements RequestStore {

        @Override
        public CompletableFuture<Optional<RequestRow>> find(String actor, String id) {
            return CompletableFuture.completedFuture(Optional.ofNullable(table.get(id)));
        }

        @Override
        public List<RequestRow> sample(String actor) {
            return List.copyOf(table.values());
        }

        @Override
        public void erase(String actor) {}

        @Override
        public void startExpiry(LongSupplier expiredUpToMillis) {}
    }
}
