package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how the generated classes of one compilation get along with each other and with the user's names. */
class GeneratedClassNamesTest {

    private static final String HEADER = "package p; import dev.casty.annotation.*;\n";

    private static final String SAGA = HEADER + """
        @Saga @Keyed("trip") abstract class Trip extends Base {
            record Plan() {}
            int booked;
            Trip(int number) {}
            @Start void %s(Plan plan, TripContext ctx) {}
            @Step(undo = "release", timeout = "1m") void car(@Provided Runnable agency) { booked++; }
            void release() {}
            @End Integer %s() { return booked; }
        }
        """;

    @TempDir
    Path temp;

    @Test
    void aSagaMayInheritEveryClassNameThatItsActorUses() {
        var generated = compile(saga("plain", "", "plan", "result"), "plain")
                .generated()
                .getOrDefault("p/TripSaga.java", "");
        var own = Set.of("Saga", "Keyed", "Provided", "Runnable", "Integer", "Plan", "Trip", "TripContext", "TripSaga");
        var members = Pattern.compile("\\b[A-Z]\\w+")
                .matcher(generated)
                .results()
                .map(each -> each.group())
                .distinct()
                .filter(each -> !own.contains(each))
                .map(each -> "record " + each + "() {}")
                .collect(Collectors.joining());

        assertThat(members).contains("Resolve", "Override", "RunCar");
        compile(saga("clashing", members + "int agency_0;", "plan", "result"), "clashing");
    }

    @Test
    void aGeneratedMethodDoesNotCallItselfInsteadOfTheSagas() {
        var generated =
                compile(saga("src", "", "sagaStart", "sagaResult"), "out").generated();

        assertThat(generated.get("p/TripSaga.java")).contains("SagaStatus sagaStart_(", "return super.sagaResult()");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "enum SagaStep { FIRST } SagaStep step;",
                "int sagaProgress; int sagaProgress_; String sagaWaiters; boolean sagaInterceptor;",
                "private int sagaProgress() { return 1; } int sagaTimeout(int seconds) { return seconds; }",
                "record TripSaga() {}",
                "record TripRef() {}",
                "record TripContext() {}",
                "record TripDispatch() {}",
                "int SagaStep; int SagaRun; int List; int Duration;"
            })
    void aSagaMayHaveMembersThatAreNamedLikeGeneratedOnes(String members) {
        var sources = new Sources(temp.resolve("src")).add("p/Trip.java", sagaWith(members));

        assertThat(compile(sources, "out").generated()).containsKey("p/TripDispatch.java");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        int sagaProgress() { return 1; }              | ERROR | sagaProgress()
        void sagaTimeout(String step) {}              | ERROR | sagaTimeout(String)
        static Object sagaWaiters() { return 1; }     | ERROR | sagaWaiters()
        Object sagaResult() { return 1; }             | ERROR | sagaResult()
        Object sagaTimeout(String step) { return 1; } | NOTE  | sagaTimeout(String)
        boolean sagaUsesStepIds() { return true; }    | NOTE  | sagaUsesStepIds()
        Object sagaResult() throws Exception { return 1; } | NOTE | sagaResult()
        """)
    void aMethodThatTheActorMustImplementIsReserved(String method, Kind kind, String signature) {
        var sources = new Sources(temp.resolve("src")).add("p/Trip.java", sagaWith(method));

        var result = Compiler.JAVAC.compile(sources.files(), temp.resolve("out"), Compiler.libraries());

        assertThat(result.errors()).hasSize(kind == Kind.ERROR ? 1 : 0);
        assertThat(result.diagnostics())
                .anyMatch(each -> each.getKind() == kind
                        && each.getMessage(Locale.ROOT).contains("the method " + signature + " of Trip is reserved"));
    }

    @Test
    void aSagasFieldCannotTakeTheStoredNameOfAGeneratedOne() {
        var sources = new Sources(temp.resolve("src"))
                .add("p/Trip.java", sagaWith("@StableName(\"sagaProgress\") int sagaProgress;"));

        var result = Compiler.JAVAC.compile(sources.files(), temp.resolve("out"), Compiler.libraries());

        assertThat(result.errors()).singleElement().asString().contains("Trip.java", "CASTY-0207");
    }

    private static String sagaWith(String members) {
        return HEADER + """
            @Saga @Keyed("trip") abstract class Trip {
                record Plan() {}
                %s
                Trip(String sagaInterceptor) {}
                @Start void plan(Plan plan) {}
                @Step(undo = "release", timeout = "1m") void car() {}
                void release() {}
            }
            """.formatted(members);
    }

    @Slow
    @Test
    void theBatchCompilerOfEclipseCompilesASaga() throws Exception {
        var classPath = System.getProperty("java.class.path");
        var out = Files.createDirectory(temp.resolve("out")).toString();
        saga("src", "", "plan", "result");

        var output = Jvm.of(classPath, "org.eclipse.jdt.internal.compiler.batch.Main")
                .run(
                        "-25",
                        "-nowarn",
                        "-d",
                        out,
                        "-s",
                        out,
                        "-cp",
                        classPath,
                        "-processor",
                        CastyProcessor.class.getName(),
                        temp.resolve("src").toString())
                .output();

        assertThat(output).doesNotContain("ERROR");
        assertThat(Path.of(out, "p/TripSaga.class")).exists();
    }

    @Test
    void actorsShareTheCodecOfATypeThatIsCompiledWithThem() {
        var generated = compile(withPost(actors()), "out").generated();

        assertThat(generated).containsKeys("p/Post_Codec.java", "p/Post_Tag_Codec.java");
        assertThat(generated.get("p/TopicDispatch.java"))
                .contains("new Post_Codec()")
                .doesNotContain("implements Codec");
    }

    @Test
    void anActorThatIsCompiledWithoutTheTypeHasItsOwnCodec() {
        compile(withPost(new Sources(temp.resolve("library"))), "out");

        assertThat(compile(actors(), "out").generated())
                .containsKey("p/TopicDispatch.java")
                .doesNotContainKey("p/Post_Codec.java");
    }

    @Test
    void aHandwrittenClassKeepsItsName() {
        var sources = withPost(actors()).add("p/Post_Codec.java", "package p; class Post_Codec {}");

        assertThat(compile(sources, "out").generated())
                .containsKey("p/Post_Tag_Codec.java")
                .doesNotContainKey("p/Post_Codec.java");
    }

    private Sources actors() {
        return new Sources(temp.resolve("src"))
                .add("p/Topic.java", HEADER + "@Actor class Topic { @On void on(Post post) {} }")
                .add("p/Reader.java", HEADER + "@Actor class Reader { @On void on(Post post) {} }");
    }

    private static Sources withPost(Sources sources) {
        return sources.add(
                "p/Post.java",
                "package p; record Post(Tag tag, java.util.List<Post> replies) { record Tag(int id) {} }");
    }

    private Sources saga(String folder, String inherited, String start, String end) {
        return new Sources(temp.resolve(folder))
                .add("p/Trip.java", SAGA.formatted(start, end))
                .add("p/Base.java", "package p; class Base {" + inherited + "}");
    }

    private Compiled compile(Sources sources, String folder) {
        var out = temp.resolve(folder);
        var result = Compiler.JAVAC.compile(
                sources.files(),
                out,
                Stream.concat(Stream.of(out), Compiler.libraries().stream()).toList());
        assertThat(result.crash()).isEmpty();
        assertThat(result.problems()).isEmpty();
        return result;
    }
}
