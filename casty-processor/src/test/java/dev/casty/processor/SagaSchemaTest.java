package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schema file records a saga's undo methods, point of no return, retired steps and conditions. */
@Slow
class SagaSchemaTest {
    @TempDir
    Path temp;

    /** Expands steps such as {@code a:undo b:by=c go}, where {@code go} waits for a message. */
    static String saga(String steps) {
        return """
            @Saga @Keyed("job") abstract class Job {
                static final int LARGE = 500;
                int cents;
                Job(int number) {}
                @Start void begin(Ping ping) {}
                abstract dev.casty.saga.SagaStatus status();
                void back() {}
                void reverse() {}
                boolean isLarge() { return cents > LARGE; }
                boolean isBig() { return cents > 500; }
                boolean isHuge() { return cents > 5000; }
                boolean ranA() { return status().completed().contains("a"); }
                %s
            }
            """.formatted(
                        Stream.of(steps.split(" +")).map(SagaSchemaTest::step).collect(Collectors.joining("\n")));
    }

    private static String step(String text) {
        var words = List.of(text.split(":", -1));
        var elements = words.stream()
                .skip(1)
                .filter(each -> !each.matches("retired|by=.*"))
                .map(each -> each.equals("undo") ? "undo=back" : each)
                .map(each -> each.contains("=") ? each.replace("=", "=\"") + "\"" : each + "=true")
                .collect(Collectors.joining(", "));
        var retired = words.stream()
                .filter(each -> each.matches("retired|by=.*"))
                .map(each -> each.equals("retired") ? "@Retired" : "@Retired(replacedBy=\"" + each.substring(3) + "\")")
                .collect(Collectors.joining());
        return retired
                + (text.startsWith("go")
                        ? " @Await(%s) void go(String go) {}".formatted(elements)
                        : " @SuppressWarnings(\"CASTY-0775\") @Step(%s) void %s(dev.casty.saga.StepId id) {}"
                                .formatted(elements, words.getFirst()));
    }

    /** Like {@link #saga}, but a step has an undo method unless it is {@code bare} or a point of no return. */
    private static String undoable(String steps) {
        return saga(Stream.of(steps.split(" +"))
                .map(each -> each.matches("go|.*:(undo|bare|pointOfNoReturn).*") ? each : each + ":undo")
                .map(each -> each.replace(":bare", ""))
                .collect(Collectors.joining(" ")));
    }

    /** Accepts all releases but the last, and returns the errors of that one. */
    private List<String> deploy(String releases) {
        var module = new SchemaModule(temp);
        var all = List.of(releases.split(" *-> *"));
        all.subList(0, all.size() - 1).forEach(each -> module.release(undoable(each)));
        return module.update(undoable(all.getLast()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        go a -> go a:bare                                     | 0774] the step a has lost its undo method
        a go -> a:by=b:bare b go                              | 0774] the step a has lost its undo method
        a b:bare -> a b:bare:optional                         | 0774] the step b is no longer a point of no return
        a:pointOfNoReturn -> a:bare:optional                  | 0774] the step a is no longer a point of no return
        a go -> go a                                          | restore a as and where it was
        go a -> b go a:retired                                | 0776] the step a is retired and b is new
        a go -> a:retired go -> a:retired go b                | 0776] the step a is retired and b is new
        a go b:retired -> a:retired go b                      | 0776] the step a is retired and b is new
        a:by=b go b -> a go b                                 | 0776] the step a is no longer replaced by b
        a go b -> a:by=b go b                                 | 0776] the step a is replaced by the existing step b
        go -> a go b                                          | 0776] the step b is added together with a
        go -> a:retired go b:when=ranA:retired                | retire only a: remove @Retired from b;
        go -> a:retired go -> a:retired go b:retired          | 0776] the step b is added as retired, like a
        a b go -> a:retired b:retired go                      | 0776] the step b is retired as well as a
        a:retired b:when=ranA -> a:retired b:when=ranA:retired | 0776] the step b is retired as well as a
        a go b -> a:when=isLarge go b:when=isLarge            | 0776] the step b shares a changed condition with a
        a:when=isLarge b:when=isLarge -> a b                  | 0776] the step b shares a changed condition with a
        a:by=c go                                             | 0772] a cannot be replaced by c, which is not a step
        a:by=b b:by=b                                         | 0772] b cannot be replaced by b, which leads back to b
        a:by=c b:by=c c                                       | 0772] b cannot be replaced by c, which already replaces a
        a:undo:pointOfNoReturn                                | a point of no return can't have an undo method
        a:optional:pointOfNoReturn                            | a point of no return can't be optional
        """)
    void anUnsafeChangeIsAnError(String releases, String error) {
        assertThat(deploy(releases)).singleElement().asString().contains(error).doesNotContain("JobSaga.java");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        a b:bare -> a:undo=reverse b:pointOfNoReturn -> a b
        a go -> a:by=- go b -> a:by=- go b c d
        a go -> a go b:by=a -> a:by=b go b -> a:by=b go b:by=c c
        a:when=isLarge b:when=isLarge -> a:when=isBig b:when=isBig -> a:when=isHuge b:when=ranA
        go -> a:retired go b:when=ranA -> a go b:when=ranA
        go -> a go b:when=ranA -> a:retired go b:when=ranA
        """)
    void aSafeChangeIsAccepted(String releases) {
        assertThat(deploy(releases)).isEmpty();
    }

    @Test
    void editingASharedConditionIsAnErrorUntilItsLineIsDeleted() {
        var before = undoable("a:when=isLarge go b:when=isLarge");
        var after = before.replace("LARGE = 500", "LARGE = 900");
        var module = new SchemaModule(temp).release(before);

        assertThat(module.check(after)).singleElement().asString().contains("b shares a changed condition with a");
        module.deleteLines("runs b: step (when=");
        assertThat(module.update(after)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"go, a go b", "a go b, a:retired go b:retired", "go, a:retired go b:retired"})
    void theSuggestedLineAcceptsAChangeToIndependentSteps(String before, String after) throws IOException {
        var module = new SchemaModule(temp).release(undoable(before));
        var line = module.check(undoable(after))
                .getFirst()
                .replaceFirst("(?s).*add this line to casty.schema: (.*?)\n.*", "$1");

        Files.writeString(temp.resolve("casty.schema"), module.text() + line);

        assertThat(module.update(undoable(after))).isEmpty();
    }

    @Test
    void aFileWithoutTraitsAcceptsTheUnchangedSagaAndStillProtectsItsUndoMethods() {
        var steps = "b:retired c:retired d:when=isLarge e:when=isLarge a";
        var module = new SchemaModule(temp).release(undoable(steps));
        assertThat(module.text()).doesNotContain("Resolve");
        module.deleteLines("step (");

        assertThat(module.check(undoable(steps))).isEmpty();
        assertThat(module.check(undoable(steps + ":bare")))
                .singleElement()
                .asString()
                .contains("a has lost its undo method");
    }

    @Test
    void aReplacedStepCanBeDeletedWithTheLinesThatMentionIt() {
        var module =
                new SchemaModule(temp).release(undoable("old:undo go")).release(undoable("old:undo:by=b go b:undo"));
        List.of(" old", "Old").forEach(module::deleteLines);

        assertThat(module.update(undoable("go b:undo"))).isEmpty();
    }

    @Test
    void aNewTraitMustBeRecorded() {
        assertThat(new SchemaModule(temp).release(undoable("a go")).check(undoable("a:retired go")))
                .singleElement()
                .asString()
                .contains("new: shop.JobSaga runs a: step (retired)");
    }

    @Test
    void aNewActorIsNotMistakenForARenamedSaga() {
        var module = new SchemaModule(temp).release(undoable("a"));

        assertThat(module.update(undoable("a") + SchemaModule.cart("", "int count;")))
                .isEmpty();
    }
}
