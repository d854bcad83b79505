package dev.casty.processor.schema;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lines of a schema file about one step of a saga: its position, and its traits in parentheses.
 *
 * <pre>
 * shop.TransferSaga runs debit: step after check
 * shop.TransferSaga runs debit: step (undo)
 * shop.TransferSaga runs debit: step (when=isLarge#5f0c21aa)
 * </pre>
 *
 * <p>A valid file may have no traits, so those of a step are required only once it has any.
 */
public record StepFacts(Schema schema, String subject, String step) {
    public static final String UNDO = "undo";
    public static final String POINT_OF_NO_RETURN = "pointOfNoReturn";
    public static final String RETIRED = "retired";
    public static final String REPLACED_BY = "replacedBy=";
    public static final String WHEN = "when=";
    private static final String ALWAYS = "always";

    /** Returns the line that records a trait of a step. */
    public static Fact line(String subject, Step step, String trait) {
        return new Fact(subject, Verb.RUNS, step.name(), step.kind().word() + " (" + trait + ")");
    }

    /** Returns the trait that a line records; an empty string if it records a position. */
    public static String trait(Fact line) {
        var type = line.type();
        return type.endsWith(")") ? type.substring(type.indexOf('(') + 1, type.length() - 1) : "";
    }

    /** Returns the trait of a step that is not retired. Only a condition that several steps share has a checksum. */
    public static String condition(List<Step> steps, Step step) {
        if (step.when() == null) {
            return ALWAYS;
        }
        boolean isShared = steps.stream().filter(step::sharesConditionWith).count() > 1;
        var checksum = step.conditionCode().checksum();
        return WHEN + Fact.escaped(step.when().name()) + (isShared && !checksum.isEmpty() ? "#" + checksum : "");
    }

    static Stream<Fact> traits(String subject, List<Step> steps, Step step) {
        var traits = new ArrayList<>(List.of(step.isRetired() ? RETIRED : condition(steps, step)));
        step.replacement().ifPresent(each -> traits.add(REPLACED_BY + each));
        if (step.undo() != null) {
            traits.add(UNDO);
        }
        if (SagaModel.pointsOfNoReturn(steps).contains(step)) {
            traits.add(POINT_OF_NO_RETURN);
        }
        return traits.stream().map(each -> line(subject, step, each));
    }

    /** Returns whether the file is out of date without a trait. Checksums depend on the compiler, so any condition will do. */
    boolean requires(Fact line) {
        return lines().anyMatch(each -> !trait(each).isEmpty())
                && (!isCondition(line) || conditions().isEmpty());
    }

    /** Returns whether the file has the step. Its position may have been deleted together with its predecessor. */
    public boolean exists() {
        return lines().findAny().isPresent() || trigger("Run").isPresent();
    }

    /** Returns the lines whose trait starts with a prefix. */
    public List<Fact> having(String prefix) {
        return lines().filter(each -> trait(each).startsWith(prefix)).toList();
    }

    /** Returns the conditions under which releases have run the step. */
    public List<Fact> conditions() {
        return lines().filter(StepFacts::isCondition).toList();
    }

    /** Returns the lines that show that the step has had an undo method. */
    public List<Fact> undoLines() {
        return Stream.concat(having(UNDO).stream(), trigger("Undo").stream()).toList();
    }

    private static boolean isCondition(Fact line) {
        return trait(line).equals(ALWAYS) || trait(line).startsWith(WHEN);
    }

    private Optional<Fact> trigger(String prefix) {
        return schema.part(subject, Verb.TAKES, subject + "$" + prefix + SagaModel.identifier(step)).stream()
                .findFirst();
    }

    private Stream<Fact> lines() {
        return schema.part(subject, Verb.RUNS, step).stream();
    }
}
