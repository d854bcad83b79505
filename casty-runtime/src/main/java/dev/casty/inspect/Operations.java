package dev.casty.inspect;

import dev.casty.backup.BackupResult;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Finds and repairs problems while a system runs. On a cluster node it covers the whole cluster, and it includes
 * passivated actors. Thread-safe; no method blocks, and the futures complete on an unspecified thread.
 *
 * <pre>{@code
 * var operations = system.inspector().operations();
 * var charges = EffectFilter.all().withStatus(Status.DEAD_LETTER).withMessage("Gateway.Charge");
 * operations.effects(charges, "", 50).join().effects().forEach(System.out::println);
 * operations.repair(RepairAction.RESEND, charges).join();
 * }</pre>
 *
 * <p>This interface checks no permissions. Code that exposes it must authenticate its callers.
 *
 * @since 0.1.0
 */
public interface Operations {
    /** The largest page size. */
    int MAX_LIMIT = 500;

    /**
     * Lists one page of the effects that match a filter, ordered by actor. Reminders that are simply waiting for their
     * time are listed only if the filter {@linkplain EffectFilter#ofActor names their actor}. A node or journal that
     * doesn't respond is reported in {@link EffectPage#gaps}, and does not fail the future.
     *
     * @param cursor an empty string for the first page, and otherwise {@link EffectPage#next}
     * @param limit the page size, from 1 to {@value #MAX_LIMIT}
     * @throws IllegalArgumentException if the cursor or the limit is invalid
     */
    CompletableFuture<EffectPage> effects(EffectFilter filter, String cursor, int limit);

    /** Like {@link #repair(RepairAction, EffectFilter, Consumer)}, without progress reports. */
    default CompletableFuture<RepairResult> repair(RepairAction action, EffectFilter filter) {
        return repair(action, filter, progress -> {});
    }

    /**
     * Applies an action to each effect that matches a filter and that the action
     * {@linkplain RepairAction#appliesTo applies to}. The future completes when the changes are durable, which may be
     * before a resent message is handled. The work is done in paced batches, and canceling the future ends it after the
     * current batch. It is safe to repeat an interrupted repair, except that {@code FIRE} needs a filter with the same
     * id, or it may fire the next tick too.
     *
     * @param progress receives the totals after each batch
     * @throws IllegalArgumentException if the action is {@code DROP} and the filter has neither a status nor an id,
     *     because it would then also drop healthy messages that happen to be in transit
     */
    CompletableFuture<RepairResult> repair(RepairAction action, EffectFilter filter, Consumer<RepairResult> progress);

    /**
     * Begins to restart an actor that is in memory, as its supervisor would, or ends its backoff. The restart doesn't
     * count toward the restart limit. A path that starts with a slash refers to this node. If the actor can't be
     * restarted, the result has the reason.
     */
    CompletableFuture<RepairResult> restart(String path);

    /**
     * Begins to passivate an actor without waiting for its idle timeout. A path that starts with a slash refers to this
     * node. If the actor has no such timeout or has work in progress, the result says so.
     */
    CompletableFuture<RepairResult> passivate(String path);

    /**
     * Finds the actors with a stored state whose path or key contains a string, ignoring case. Actors with exactly that name
     * or path come first, in addition to the limit. A call searches for about half a second, so in a large journal a
     * page may be short or empty although more pages follow.
     *
     * @param cursor an empty string for the first page, and otherwise {@link StoredActorPage#next}
     * @param limit the page size, from 1 to {@value #MAX_LIMIT}
     * @throws IllegalArgumentException if the cursor or the limit is invalid
     */
    CompletableFuture<StoredActorPage> search(String text, String cursor, int limit);

    /**
     * Reads an actor's stored state without activating the actor, or returns an empty optional if it has none. The
     * future fails with a {@link dev.casty.journal.JournalException} if the state can't be read within a few seconds.
     */
    CompletableFuture<Optional<ActorState>> state(String path);

    /** Returns a report on each live node, ordered by address. A system outside a cluster has one. */
    CompletableFuture<List<NodeReport>> nodes();

    /**
     * Rewrites an actor's storage to its current fields, as {@link dev.casty.ActorContext#erase} does, and then runs a
     * {@link #scrub}. It changes no field. A keyed actor is activated for it, even if only its logged events are left.
     * If the result is {@linkplain RepairResult#isComplete complete}, the old values are gone; otherwise repeat the
     * call. A name under which nothing is stored, such as a mistyped one, counts as
     * {@linkplain RepairResult#skipped skipped}.
     *
     * @param path the actor's path, or the name of a keyed actor
     */
    CompletableFuture<RepairResult> erase(String path);

    /**
     * Removes superseded entries from the files of all file journals, by copying their live entries. Each journal also
     * does that an hour after it was opened, and then daily. PostgreSQL needs no scrub. The result counts the nodes,
     * and is {@linkplain RepairResult#isComplete complete} only if all replicas were up to date.
     */
    CompletableFuture<RepairResult> scrub();

    /**
     * Backs up the file journal, or the file journals of all nodes, while the system runs. The backup is one consistent
     * cut that contains everything that was acknowledged before this call. Commits pause for less than a second. This
     * node collects all journals in a new subdirectory, and the other nodes write no files.
     *
     * <p>The future fails with an {@link UnsupportedOperationException} if a node has another kind of journal, or if
     * the cluster has an external authority. It fails with a {@link dev.casty.journal.JournalException} if too few
     * nodes respond, or if the files can't be written. A backup that fails or whose future is canceled is deleted, and
     * it is safe to retry.
     *
     * @param directory an existing directory on this node
     */
    CompletableFuture<BackupResult> backUp(Path directory);

    /**
     * Counts the stored states of a class by version, and tries the migration of each outdated one without changing
     * anything. A state fails if its migration throws, or if a {@code @Revert} method doesn't restore it. A field that
     * a migration takes, but that a state lacks, is listed as a problem unless it is {@code @Defaulted}. Canceling the
     * future ends the work.
     *
     * @param actorType the actor's or saga's class name without its package, or its stable name
     * @param progress receives the totals after each batch
     * @throws IllegalArgumentException if this program has no such durable class
     */
    CompletableFuture<MigrationResult> checkMigration(String actorType, Consumer<MigrationResult> progress);

    /**
     * Like {@link #checkMigration}, but migrates the outdated states by activating their actors, in small batches and
     * with pauses. A repeated call continues with the states that are left.
     *
     * @throws IllegalStateException if the class has a {@code @Revert} method, so that its migration is not final
     */
    CompletableFuture<MigrationResult> migrate(String actorType, Consumer<MigrationResult> progress);

    /** Counts the sagas at each step. This reads every saga's state, a page at a time, without activating any. */
    CompletableFuture<SagaOverview> sagas();

    /**
     * Like {@link #sagas()}, but also reports each saga that
     * {@linkplain SagaStatus#needsOperator waits for an operator}.
     *
     * @param waiting is called for one saga at a time, in no particular order, before the future completes; it must not
     *     block
     */
    CompletableFuture<SagaOverview> sagas(Consumer<SagaOverview.Waiting> waiting);

    /**
     * Sends a saga an operator's decision, and returns its status once that is durable. The future fails with an
     * {@link IllegalStateException} that has the reason if nothing was changed, because the saga has refused the
     * decision or has not received it. After any other failure, check the saga's status.
     *
     * @param path the saga's name or path
     * @throws IllegalArgumentException if this program has no saga with such a name
     */
    CompletableFuture<SagaStatus> resolveSaga(String path, Resolve decision);

    /**
     * Retries a saga's failing effects at once, and continues it if one has been dropped.
     *
     * @param path the saga's name or path
     * @throws IllegalArgumentException if this program has no saga with such a name
     */
    CompletableFuture<SagaStatus> resumeSaga(String path);

    /**
     * Sends a saga a {@link dev.casty.saga.Cancel} message, or an {@link dev.casty.saga.Abort} if {@code givesUpStep}
     * is true. A saga refuses both once it is past its point of no return, which fails the future.
     *
     * @throws IllegalArgumentException if this program has no saga with such a name
     */
    CompletableFuture<SagaStatus> cancelSaga(String path, String reason, boolean givesUpStep);

    /** Returns the current {@code @StateVersion} of each class that has one above 1, by class name. */
    SortedMap<String, Integer> stateVersions();

    /**
     * Returns an actor's logged events, newest first. The list is empty if the journal has no event log.
     *
     * @param before the id of the last event of the previous page, or 0 for the first page
     */
    CompletableFuture<List<LoggedEvent>> loggedEvents(String path, long before, int limit);
}
