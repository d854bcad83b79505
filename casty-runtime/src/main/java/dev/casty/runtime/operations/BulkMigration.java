package dev.casty.runtime.operations;

import dev.casty.inspect.MigrationResult;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.SagaActor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run over all stored states of a class, a page at a time. Its steps never overlap. */
final class BulkMigration {
    private static final Logger LOG = LoggerFactory.getLogger(BulkMigration.class);
    private static final int ACTORS_PER_BATCH = 50;
    private static final int MAX_PROBLEMS = 100;

    private final Rewrites rewrites;
    private final AsyncSteps steps;
    private final ActorType<?, ?> type;
    private final int version;
    private final boolean isDryRun;
    private final Consumer<MigrationResult> progress;
    private final CompletableFuture<MigrationResult> result = new CompletableFuture<>();

    private final SortedMap<Integer, Long> versions = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final Set<String> missingFields = new HashSet<>();

    private long migrated;
    private long failed;

    BulkMigration(Rewrites rewrites, String actorType, boolean isDryRun, Consumer<MigrationResult> progress) {
        this.rewrites = rewrites;
        this.isDryRun = isDryRun;
        this.progress = Objects.requireNonNull(progress, "progress");
        steps = rewrites.calls().steps();
        type = find(rewrites.types().get(), actorType);
        var state = Objects.requireNonNull(type.state(), "state");
        version = state.version();
        if (!isDryRun && state.revertsTo() < version) {
            throw new IllegalStateException("the migration of " + type.name()
                    + " is not final, because it has a @Revert method. Deploy a release without that method first");
        }
    }

    private static ActorType<?, ?> find(TypeIndex types, String name) {
        var matches = named(types, name, name).toList();
        if (matches.isEmpty()) {
            // The actor of the saga shop.Outer$Trip, whose name is Outer.Trip, is the class shop.Outer_TripSaga.
            matches = named(types, name.replace('$', '_') + "Saga", name.replace('.', '_') + "Saga")
                    .filter(each -> SagaActor.class.isAssignableFrom(each.actorClass()))
                    .toList();
        }
        if (matches.size() != 1) {
            throw new IllegalArgumentException(
                    "actorType must name one durable class of this program, but " + name + " names " + matches.size());
        }
        return matches.getFirst();
    }

    private static Stream<ActorType<?, ?>> named(TypeIndex types, String stableName, String name) {
        return types.all().values().stream()
                .filter(each -> each.durable()
                        && (each.stableName().equals(stableName) || each.name().equals(name)));
    }

    CompletableFuture<MigrationResult> run() {
        var scan = new StateScan(rewrites.calls(), rewrites.actors().states().isShared(), this::report)
                .run(AdminWire.Call.VERSIONS, type.stableName(), NodeRewrites.Version::read, this::visit);
        Completions.forward(scan.thenApply(_ -> totals()), result);
        return result;
    }

    private CompletableFuture<Boolean> visit(List<NodeRewrites.Version> page) {
        var outdated = new ArrayList<String>();
        page.forEach(each -> count(each, outdated));
        return migrate(outdated).thenApply(_ -> {
            progress.accept(totals());
            return !result.isDone();
        });
    }

    private void count(NodeRewrites.Version state, List<String> outdated) {
        versions.merge(state.version(), 1L, Long::sum);
        if (state.lacksFields()) {
            warn(state);
            outdated.add(state.path());
        } else if (!state.problem().isEmpty()) {
            failed++;
            report(state.path() + ": " + state.problem());
        } else if (state.version() < version) {
            outdated.add(state.path());
        }
    }

    /** Zero may be the right value, so the state is still migrated. Names one actor for each set of fields. */
    private void warn(NodeRewrites.Version state) {
        if (missingFields.add(state.problem())) {
            var warning = state.path() + ": " + state.problem() + ", which this state has never stored; other states"
                    + " may lack it too. Let the migration supply the field's former initial value, and confirm"
                    + " that with @Defaulted on the record that it takes";
            if (isDryRun) {
                report(warning);
            } else {
                LOG.warn("While migrating {}", warning);
            }
        }
    }

    private CompletableFuture<Boolean> migrate(List<String> paths) {
        if (isDryRun || paths.isEmpty()) {
            migrated += paths.size();
            return CompletableFuture.completedFuture(true);
        }
        return steps.inBatches(
                paths,
                ACTORS_PER_BATCH,
                batch -> rewrites.rewrite(batch, version).thenAccept(failures -> {
                    migrated += batch.size() - failures.size();
                    failed += failures.size();
                    failures.forEach(this::report);
                }));
    }

    private void report(String problem) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(problem);
        }
    }

    private MigrationResult totals() {
        return new MigrationResult(versions, migrated, failed, problems);
    }
}
