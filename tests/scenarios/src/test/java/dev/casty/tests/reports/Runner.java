package dev.casty.tests.reports;

import static dev.casty.tests.reports.Violation.Kind.NOT_ERASED;
import static dev.casty.tests.reports.Violation.Kind.OPERATION_FAILED;
import static dev.casty.tests.reports.Violation.Kind.START_FAILED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.casty.tests.workflows.Dice;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes one program through its steps, in a database of its own. */
final class Runner implements AutoCloseable {
    private final Program program;
    private final Build build;
    private final Server server;
    private final Tally tally;
    private final List<Node> nodes = new ArrayList<>();
    private final Deque<Database> databases = new ArrayDeque<>();

    /** The number of calls of projections' handlers until one fails, or a negative number. */
    private final AtomicInteger successes = new AtomicInteger(-1);

    private Model model = new Model();

    /** Whether a restore has left positions in place that belong to another log. */
    private boolean hasStalePositions;

    private @Nullable Backup backup;

    private record Backup(Path dump, Model model, boolean hasPositions) {}

    /** A violation, and the program up to the step that has shown it. */
    record Finding(Program program, Violation violation) {
        String headline() {
            return "seed " + program.seed() + " (" + program.setup().configuration() + ", "
                    + program.setup().tables() + ", " + program.second().changes() + ") " + violation.getMessage();
        }

        String report() {
            return headline() + "\nsteps:\n"
                    + program.steps().stream().map(each -> "  " + each + "\n").collect(joining());
        }

        String sources() {
            return Stream.of(program.first(), program.second())
                    .flatMap(release -> Sources.of(program, release).values().stream()
                            .map(each -> "// release " + release.number() + "\n" + each))
                    .collect(joining());
        }
    }

    private Runner(Program program, Build build, Server server, Tally tally) {
        this.program = program;
        this.build = build;
        this.server = server;
        this.tally = tally;
        databases.push(server.createDatabase());
    }

    static Optional<Finding> run(Program program, Build build, Server server, Tally tally) {
        int begun = 0;
        try (var runner = new Runner(program, build, server, tally)) {
            runner.database().prepare(program.setup());
            runner.startAll(Collections.nCopies(program.setup().nodes(), program.first()));
            for (var step : program.steps()) {
                begun++;
                runner.perform(step);
                runner.running().forEach(runner.model::ran);
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            var violation =
                    e instanceof Violation known ? known : new Violation(OPERATION_FAILED, "the step failed", e);
            return Optional.of(new Finding(program.withSteps(program.steps().subList(0, begun)), violation));
        }
    }

    private void perform(Step step) {
        tally.count("steps " + step.getClass().getSimpleName());
        switch (step) {
            case Step.Traffic traffic -> send(traffic);
            case Step.Deploy deploy -> {
                nodes.remove(deploy.node()).close();
                start(deploy.node(), program.release(deploy.release()));
            }
            case Step.Check check -> check(new Dice(check.seed()));
            case Step.ReadStates _ -> {
                if (!isMixed()) {
                    traffic().readStates();
                }
            }
            case Step.Rebuild rebuild -> rebuild();
            case Step.RemoveUnusedProjections _ -> removeUnusedProjections();
            case Step.FailHandler failure -> successes.set(failure.successes());
            case Step.TerminateBackends _ -> database().terminateBackends();
            case Step.Dump _ ->
                backup = new Backup(database().dump(), model.copy(), database().hasTable("casty_projection"));
            case Step.Restore restore -> restore(restore);
            case Step.Move move -> move(move.meanwhile());
        }
    }

    private void send(Step.Traffic traffic) {
        traffic().send(traffic.requests());
        if (traffic.requests().stream().anyMatch(Request.Forget.class::isInstance)) {
            checkErasures();
        }
    }

    private void check(Dice dice) {
        for (var node : nodes) {
            var release = node.release();
            if (release.view() != null) {
                var views = new ViewCheck(node.client, release.view(), model, isMixed(), tally);
                views.checkQueries(dice);
                views.checkSql(database());
            }
            if (release.logsEvents()) {
                var log = new LogCheck(node, running(), model, database(), tally);
                release.projections().forEach(log::checkProjection);
                log.checkHistories();
            }
        }
        checkErasures();
    }

    private void checkErasures() {
        var secrets = model.erasedSecrets();
        if (secrets.isEmpty()) {
            return;
        }
        database().contents().forEach((table, rows) -> {
            for (var each : secrets) {
                if (rows.contains(each) || rows.contains(HexFormat.of().formatHex(each.getBytes(UTF_8)))) {
                    throw new Violation(NOT_ERASED, table + " still contains " + each);
                }
            }
        });
        tally.count("searches for erased values");
    }

    private void rebuild() {
        if (!isMixed()) {
            for (var each : nodes.getFirst().release().projections()) {
                nodes.getFirst().projections().rebuild(each.name());
                model.rebuilt(each.name());
            }
        }
    }

    private void removeUnusedProjections() {
        var node = nodes.getFirst();
        for (var each : node.projections().status()) {
            if (running().stream()
                    .allMatch(release -> release.projection(each.name()).isEmpty())) {
                node.projections().remove(each.name());
                tally.count("removed projections");
            }
        }
    }

    private void restore(Step.Restore restore) {
        var source = backup;
        if (source == null) {
            return;
        }
        stopAll();
        if (restore.inPlace()) {
            hasStalePositions |= !source.hasPositions() && database().hasTable("casty_projection");
            database().restoreInPlace(source.dump());
        } else {
            databases.push(server.createDatabase());
            database().restore(source.dump());
        }
        model = source.model().copy();
        startAll(Collections.nCopies(program.setup().nodes(), program.release(restore.release())));
    }

    private void move(Step.Traffic meanwhile) {
        var releases = running();
        var source = database();
        var target = server.createDatabase();
        databases.push(target);
        source.replicateTo(target);
        traffic().send(meanwhile.requests());
        releases.forEach(model::ran);
        stopAll();
        source.cutOverTo(target);
        startAll(releases);
    }

    private void start(int index, ReleaseShape release) {
        Node node;
        try {
            node = Node.start(program, release, build.classes(program, release), database(), this::afterWrite);
        } catch (RuntimeException e) {
            throw new Violation(START_FAILED, "release " + release.number() + " doesn't start", e);
        }
        nodes.add(index, node);
        model.started(release);
        if (hasStalePositions) {
            rebuildSuspended(node);
        }
    }

    /** Does what the status asks of an operator. After any other step, a suspended projection is a violation. */
    private void rebuildSuspended(Node node) {
        for (var each : node.projections().status()) {
            if (each.error().contains("suspended")
                    && node.release().projection(each.name()).isPresent()) {
                node.projections().rebuild(each.name());
                model.rebuilt(each.name());
                tally.count("suspended projections");
            }
        }
    }

    private void afterWrite() {
        if (successes.getAndDecrement() == 0) {
            tally.count("failed handlers");
            throw new IllegalStateException("this handler fails once");
        }
    }

    private void startAll(List<ReleaseShape> releases) {
        releases.forEach(each -> start(nodes.size(), each));
    }

    private void stopAll() {
        while (!nodes.isEmpty()) {
            nodes.removeLast().close();
        }
    }

    private Traffic traffic() {
        return new Traffic(program, nodes, model, tally);
    }

    private Database database() {
        return databases.getFirst();
    }

    private List<ReleaseShape> running() {
        return nodes.stream().map(Node::release).toList();
    }

    private boolean isMixed() {
        return running().stream().map(ReleaseShape::number).distinct().count() > 1;
    }

    @Override
    public void close() {
        stopAll();
        databases.forEach(Database::close);
    }
}
