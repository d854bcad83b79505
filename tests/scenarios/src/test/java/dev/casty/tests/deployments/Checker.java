package dev.casty.tests.deployments;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.RepairAction;
import dev.casty.tests.deployments.Trial.Session;
import dev.casty.tests.fixtures.Project;
import dev.casty.tests.fixtures.Scratch;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Deploys, rolls back, erases and rolls forward. The actors of a batch share each compilation and each process. */
final class Checker {
    private static final int ACTORS_PER_BATCH = 50;

    private final Storage storage;
    private final List<Trial> trials;
    private final Tally tally;
    private final Script script = new Script();

    private Checker(Storage storage, List<Releases> actors, Tally tally) {
        this.storage = storage;
        this.tally = tally;
        trials = actors.stream().map(Trial::new).toList();
    }

    /**
     * Checks each seed on PostgreSQL, and also on a file journal if its actor needs no database.
     *
     * @param awaitsCleanup whether to wait until handled messages have left the storage, which takes about 20 s per batch
     */
    static void check(long firstSeed, int count, boolean awaitsCleanup, Path scratch, Tally tally) throws IOException {
        for (int done = 0; done < count; done += ACTORS_PER_BATCH) {
            var batch = LongStream.range(firstSeed + done, firstSeed + Math.min(count, done + ACTORS_PER_BATCH))
                    .mapToObj(Releases::of)
                    .toList();
            check(batch, awaitsCleanup, scratch, tally);
        }
    }

    private static void check(List<Releases> batch, boolean awaitsCleanup, Path scratch, Tally tally)
            throws IOException {
        var folder = Files.createTempDirectory(scratch, "batch");
        var project = new Project(folder);
        var schema = TestSchema.create();
        try (var before = compile(project, batch, Releases::before);
                var after = compile(project, batch, Releases::after)) {
            new Checker(new Storage.Database(schema), batch, tally).run(before, after, awaitsCleanup);
            var onFiles = batch.stream().filter(each -> !each.needsDatabase()).toList();
            if (!onFiles.isEmpty()) {
                new Checker(new Storage.Folder(folder.resolve("journal")), onFiles, tally).run(before, after, false);
            }
        }
        schema.execute("DROP SCHEMA " + schema.name() + " CASCADE");
        Scratch.delete(folder);
    }

    private static Application compile(Project project, List<Releases> batch, Function<Releases, Program> release) {
        return Application.compile(
                project,
                batch.stream()
                        .map(each -> new Source(release.apply(each)).text())
                        .collect(Collectors.joining()));
    }

    private void run(Application before, Application after, boolean awaitsCleanup) {
        deploy(before, true, Trial::first, Checker::fill);
        deploy(after, true, Trial::deployed, Checker::fill);
        // These rows of the outbox are left to the old release.
        deploy(after, false, Trial::deployed, (deployment, sessions) -> {
            inParallel(sessions, Session::send);
            deployment.settle();
        });
        deploy(before, true, Trial::rolledBack, (deployment, sessions) -> {
            inParallel(sessions, each -> {
                each.change();
                each.writeUntilSnapshot();
                each.send();
                each.release();
            });
            deployment.settle();
        });
        deploy(before, true, Trial::rolledBack, (deployment, sessions) -> {
            inParallel(sessions, Session::change);
            deployment.settle();
            var stored = storage.dump();
            trials.forEach(each -> tally.secrets += each.oracle.secretsIn(stored));
            erase(deployment, sessions);
        });
        deploy(after, true, Trial::rolledForward, (deployment, sessions) -> {
            inParallel(sessions, Session::read);
            deliver(deployment, sessions);
            // If the old release has refused the erasure, the new one has to do it.
            erase(
                    deployment,
                    sessions.stream().filter(each -> !each.oracle.isErased()).toList());
            inParallel(sessions, Session::readEvents);
            if (awaitsCleanup) {
                awaitCleanup(deployment);
            }
        });
        trials.forEach(each -> tally.add(each, storage));
    }

    private static void fill(Deployment deployment, List<Session> sessions) {
        inParallel(sessions, each -> {
            each.fill();
            each.send();
        });
        deployment.settle();
    }

    private void erase(Deployment deployment, List<Session> sessions) {
        inParallel(sessions, Session::erase);
        var stored = deployment.dump();
        trials.forEach(each -> each.oracle.dumped(stored));
    }

    /** Does what an operator would do to have every message handled. */
    private void deliver(Deployment deployment, List<Session> sessions) {
        inParallel(sessions, Session::release);
        Deployment.eventually(() -> {
            trials.forEach(each -> each.oracle.resending());
            deployment.repair(RepairAction.RESEND, EffectFilter.all());
            deployment.repair(RepairAction.RETRY, EffectFilter.all());
            return trials.stream().noneMatch(each -> each.oracle.awaitsMessages());
        });
        trials.forEach(each -> each.oracle.requireHandled());
    }

    private void awaitCleanup(Deployment deployment) {
        Deployment.eventually(() -> {
            var stored = deployment.dump();
            return trials.stream().noneMatch(each -> each.oracle.findsMessageIn(stored));
        });
        var stored = deployment.dump();
        trials.forEach(each -> each.oracle.requireMessagesGone(stored));
    }

    private void deploy(
            Application release,
            boolean relays,
            BiFunction<Trial, Deployment, Session> join,
            BiConsumer<Deployment, List<Session>> work) {
        release.as(() -> {
            try (var deployment = new Deployment(storage, script, release)) {
                var sessions = trials.stream()
                        .map(each -> join.apply(each, deployment))
                        .toList();
                deployment.start(relays);
                work.accept(deployment, sessions);
                return sessions;
            }
        });
    }

    private static void inParallel(List<Session> sessions, Consumer<Session> work) {
        sessions.stream()
                .map(each -> CompletableFuture.runAsync(() -> work.accept(each), Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }
}
