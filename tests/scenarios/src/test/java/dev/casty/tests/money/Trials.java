package dev.casty.tests.money;

import dev.casty.tests.classes.Diagnostic;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Scratch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles programs in batches, and runs each in every form. */
final class Trials {
    private static final String FORMS = "casty.forms";

    private static final int BATCH_SIZE = 50;

    private final Path scratch;
    private final List<Trial> trials = new ArrayList<>();

    private Trials(Path scratch) {
        this.scratch = scratch;
    }

    /** Returns the forms that {@code -Dcasty.forms} lists, or all of them. */
    static List<Form> forms() {
        var listed = System.getProperty(FORMS, "");
        return listed.isEmpty()
                ? List.of(Form.values())
                : Stream.of(listed.split(",")).map(Form::valueOf).toList();
    }

    static List<Trial> run(List<Program> programs, Path scratch) throws Exception {
        var all = new Trials(scratch);
        // A batch with a rejected class is compiled twice, so the likely rejections share the last batches.
        var sorted = new ArrayList<>(programs);
        sorted.sort(Comparator.comparing(each -> each instanceof SagaProgram saga && saga.lacksUndo()));
        for (int i = 0; i < sorted.size(); i += BATCH_SIZE) {
            for (var form : forms()) {
                all.runBatch(sorted.subList(i, Math.min(i + BATCH_SIZE, sorted.size())), form);
            }
        }
        return all.trials;
    }

    /** Counts the outcomes of the runs, and the programs by their worst outcome. */
    static String summary(List<Trial> trials) {
        var text = new StringBuilder();
        var groups = trials.stream().collect(Collectors.groupingBy(Trials::groupOf, TreeMap::new, Collectors.toList()));
        groups.forEach((name, group) -> {
            var worst = group.stream()
                    .collect(Collectors.toMap(
                            Trial::program, Trial::outcome, BinaryOperator.maxBy(Comparator.<Outcome>naturalOrder())));
            text.append("  %d %s: %s; their runs: %s%n"
                    .formatted(
                            worst.size(),
                            name,
                            count(worst.values().stream()),
                            count(group.stream().map(Trial::outcome))));
        });
        return text.toString();
    }

    private static String groupOf(Trial trial) {
        return (trial.program().isCareful() ? "careful " : "careless ")
                + (trial.program() instanceof SagaProgram ? "sagas" : "handlers");
    }

    private static Map<Outcome, Long> count(Stream<Outcome> outcomes) {
        return outcomes.collect(Collectors.groupingBy(each -> each, TreeMap::new, Collectors.counting()));
    }

    private void runBatch(List<Program> programs, Form form) throws Exception {
        var compiled = new Sources(programs, form).compile(Files.createTempDirectory(scratch, "batch"));
        var accepted = withoutRejected(programs, form, Diagnostic.parse(compiled.output()));
        if (accepted.size() < programs.size()) {
            runBatch(accepted, form);
            return;
        }
        try (var loader = new ApplicationLoader(compiled.requireSuccess().folder())) {
            var client = loader.loadClass("money.GeneratedClient")
                    .asSubclass(Client.class)
                    .getConstructor()
                    .newInstance();
            loader.run(() -> programs.forEach(each -> runProgram(each, form, client)));
        }
        Scratch.delete(compiled.folder());
    }

    private List<Program> withoutRejected(List<Program> programs, Form form, List<Diagnostic> diagnostics) {
        var accepted = new ArrayList<Program>();
        for (var program : programs) {
            diagnostics.stream()
                    .filter(each -> each.isError()
                            && each.code().isPresent()
                            && each.file().equals(program.name() + ".java"))
                    .findFirst()
                    .ifPresentOrElse(error -> reject(program, form, error), () -> accepted.add(program));
        }
        return accepted;
    }

    private void reject(Program program, Form form, Diagnostic error) {
        for (int i = 0; i < program.runs().size(); i++) {
            trials.add(Trial.rejected(program, i, form, error.message()));
        }
    }

    private void runProgram(Program program, Form form, Client client) {
        var runs = program.runs();
        for (int i = 0; i < runs.size(); i++) {
            trials.add(Trial.observed(program, i, form, Runner.run(client, program, runs.get(i))));
        }
    }
}
