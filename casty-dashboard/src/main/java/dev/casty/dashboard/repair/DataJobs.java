package dev.casty.dashboard.repair;

import dev.casty.ActorSystem;
import dev.casty.dashboard.repair.RepairJob.Work;
import dev.casty.inspect.MigrationResult;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairResult;
import dev.casty.saga.SagaStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The jobs that back up, rebuild and migrate stored data, and those that steer a saga. */
record DataJobs(ActorSystem system) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final RepairResult DONE = new RepairResult(1, 0, 0, List.of());

    private Operations operations() {
        return system.inspector().operations();
    }

    /** The client doesn't know this process's working directory, so the path must be absolute. */
    Work backup(String directory) {
        var path = Path.of(directory);
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException("directory must be an absolute path, but was '" + directory + "'");
        }
        return (progress, note) -> {
            var running = operations().backUp(path);
            var result = running.thenApply(backup -> {
                var missing = backup.missingNodes();
                note.accept(String.format(Locale.ROOT, "%,d bytes in %s", backup.bytes(), backup.directory())
                        + (missing.isEmpty()
                                ? ""
                                : "; the unreplicated and ONE actors of " + String.join(", ", missing)
                                        + " may be missing"));
                return new RepairResult(backup.nodes().size(), missing.size(), 0, List.of());
            });
            var _ = result.whenComplete((_, failure) -> running.cancel(false));
            return result;
        };
    }

    Work migration(String type, boolean isDryRun) {
        return (progress, note) -> {
            Function<MigrationResult, RepairResult> describe = totals -> {
                note.accept(totals.versions().entrySet().stream()
                        .map(each -> String.format(Locale.ROOT, "%,d in version %d", each.getValue(), each.getKey()))
                        .collect(Collectors.joining(
                                ", ", totals.versions().isEmpty() ? "no states found" : "states found: ", "")));
                return new RepairResult(totals.migrated(), 0, totals.failed(), totals.problems());
            };
            Consumer<MigrationResult> report = totals -> progress.accept(describe.apply(totals));
            var running = isDryRun ? operations().checkMigration(type, report) : migrate(type, report);
            var result = running.thenApply(describe);
            var _ = result.whenComplete((_, failure) -> running.cancel(false));
            return result;
        };
    }

    /** A migration that isn't final is a mistake in the request, not a failure of the dashboard. */
    private CompletableFuture<MigrationResult> migrate(String type, Consumer<MigrationResult> report) {
        try {
            return operations().migrate(type, report);
        } catch (IllegalStateException notFinal) {
            throw new IllegalArgumentException(notFinal.getMessage(), notFinal);
        }
    }

    /** Stopping the job only ends its reports, because the projection continues by itself. */
    Work rebuild(String name) {
        return (progress, note) -> {
            var result = new CompletableFuture<RepairResult>();
            Thread.startVirtualThread(() -> {
                try {
                    system.projections().rebuild(name);
                    follow(name, note, result);
                } catch (InterruptedException | RuntimeException e) {
                    result.completeExceptionally(e);
                }
            });
            return result;
        };
    }

    private void follow(String name, Consumer<String> note, CompletableFuture<RepairResult> result)
            throws InterruptedException {
        while (!result.isDone()) {
            var status = system.projections().status().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            note.accept((int) (100 * status.progress()) + "% of the log"
                    + (status.error().isEmpty() ? "" : "; failing: " + status.error()));
            if (status.progress() >= 1) {
                result.complete(DONE);
            } else {
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    Work onSaga(Function<Operations, CompletableFuture<SagaStatus>> action) {
        return (progress, note) -> action.apply(operations()).thenApply(status -> {
            note.accept((status.phase().name().toLowerCase(Locale.ROOT) + " " + status.step()).strip()
                    + (status.reason().isEmpty() ? "" : "; " + status.reason()));
            return DONE;
        });
    }
}
