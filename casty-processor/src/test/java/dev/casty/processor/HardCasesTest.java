package dev.casty.processor;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests cases that a folder of sources can't express: class files, other processors, modules and large protocols. */
@Slow
class HardCasesTest {
    private static final String IMPORTS = "import dev.casty.annotation.*;\n";

    @TempDir
    Path temp;

    private void assertCompiles(Compiler compiler, Sources sources) {
        var result = compiler.compile(sources.files(), temp.resolve("out"), Compiler.libraries());
        assertThat(result.crash()).isEmpty();
        assertThat(result.problems()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void messagesActorsAndUnionsComeFromClassFiles(Compiler compiler) {
        var library = new Sources(temp)
                .add("lib/Base.java", "package lib;" + IMPORTS + """
                    public abstract class Base<T> {
                        public sealed interface Command {
                            record Go(String where) implements Command {}
                            record Stop() implements Command {}
                        }
                        @On public void any(Command command) {}
                        @On public int special(T message) { return 1; }
                    }
                    """)
                .add("lib/Remote.java", "package lib;" + IMPORTS + """
                    @Actor public final class Remote {
                        public record Call(RemoteRef back) {}
                        public Remote() {}
                        @On RemoteRef call(Call call) { return call.back(); }
                    }
                    """);
        var classes = temp.resolve("classes");
        assertThat(compiler.compile(library.files(), classes, Compiler.libraries())
                        .problems())
                .isEmpty();

        var user = new Sources(temp).add("app/Local.java", "package app;" + IMPORTS + """
            import lib.*;
            @Actor final class Local extends Base<Local.Own> {
                record Own() {}
                Local(RemoteRef remote) {}
                @On RemoteRef forward(Remote.Call call) { return call.back(); }
                static int use(LocalRef ref, RemoteRef remote) {
                    ref.send((Base.Command) new Base.Command.Stop());
                    RemoteRef back = ref.ask(new Remote.Call(remote));
                    Local_BothRef.of(remote, Local_OtherRef.spec() == null ? null : null);
                    return ref.ask(new Own()) + back.path().length();
                }
                @Actor static final class Other {
                    record Rest() {}
                    @On void rest(Rest rest) {}
                }
                @Union({Remote.class, Other.class}) interface Both {}
            }
            """);
        var path = new ArrayList<>(Compiler.libraries());
        path.add(classes);
        var result = compiler.compile(user.files(), temp.resolve("out"), path);
        assertThat(result.crash()).isEmpty();
        assertThat(result.problems()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anActorIsDeferredUntilAnotherProcessorGeneratesItsType(Compiler compiler) {
        var sources = new Sources(temp).add("p/Waiting.java", "package p;" + IMPORTS + """
            @Actor final class Waiting {
                Waiting(WaitingRef next) {}
                @On Later later(Later message, WaitingContext ctx) { return message; }
                static Later use(WaitingRef ref) { return ref.ask(new Later()); }
            }
            """);
        var result = compiler.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new CastyProcessor(), new IndexProcessor(), new WritesLater()),
                List.of());
        assertThat(result.problems()).isEmpty();
        assertThat(result.generated()).containsKey("p/WaitingRef.java");
    }

    /** Generates {@code p.Later} in the first round. */
    private static final class WritesLater extends AbstractProcessor {
        private boolean done;

        @Override
        public Set<String> getSupportedAnnotationTypes() {
            return Set.of("*");
        }

        @Override
        public SourceVersion getSupportedSourceVersion() {
            return SourceVersion.latestSupported();
        }

        @Override
        public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
            if (!done) {
                done = true;
                try (Writer later =
                        processingEnv.getFiler().createSourceFile("p.Later").openWriter()) {
                    later.write("package p; record Later() {}");
                } catch (IOException failure) {
                    throw new AssertionError(failure);
                }
            }
            return false;
        }
    }

    private Sources cartsOfTwoPackages() {
        return new Sources(temp)
                .add("a/Cart.java", "package a;" + IMPORTS + cart("A"))
                .add("b/Cart.java", "package b;" + IMPORTS + cart("B"))
                .add("c/User.java", "/* Not: import a.CartRef; */ package c;" + IMPORTS + "import b.CartRef;" + user())
                .add("d/User.java", "package d;" + IMPORTS + "import a.*;" + user())
                .add("a/User.java", "package a;" + IMPORTS + "import /* b's */ b . CartRef;" + user());
    }

    private static void assertImportsAreKept(Compiled result) {
        assertThat(result.problems()).isEmpty();
        assertThat(result.generated().get("c/UserRef.java")).contains("import b.CartRef;");
        assertThat(result.generated().get("d/UserRef.java")).contains("import a.CartRef;");
        assertThat(result.generated().get("a/UserRef.java")).contains("import b.CartRef;");
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void importsResolveAnAmbiguousRefName(Compiler compiler) {
        assertImportsAreKept(compiler.compile(cartsOfTwoPackages().files(), temp.resolve("out"), Compiler.libraries()));
    }

    /** Gradle and IntelliJ wrap the environment. */
    @Test
    void importsAreReadInAWrappedEnvironment() {
        var wrapped = new WrappedProcessor(new CastyProcessor(), (method, result) -> result);
        assertImportsAreKept(Compiler.JAVAC.compile(
                cartsOfTwoPackages().files(), temp.resolve("out"), Compiler.libraries(), List.of(wrapped), List.of()));
    }

    @Test
    void anAmbiguousNameMustBeQualifiedIfImportsAreUnavailable() {
        var sources = new Sources(temp)
                .add("a/Cart.java", "package a;" + IMPORTS + cart("A"))
                .add("b/Cart.java", "package b;" + IMPORTS + cart("B"))
                .add("c/User.java", "package c;" + IMPORTS + "import b.CartRef;" + user());
        var result = Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(WrappedProcessor.withoutSources(new CastyProcessor())),
                List.of());
        assertThat(result.errors()).singleElement().asString().contains("CASTY-0508", "a.CartRef", "b.CartRef");
    }

    private static String cart(String message) {
        return "@Actor public final class Cart { public record " + message + "() {} public Cart() {}"
                + "@On public void on(" + message + " message) {} }";
    }

    private static String user() {
        return "@Actor public final class User { public record Use() {} public User(CartRef cart) {}"
                + "@On public CartRef on(Use message) { return null; } }";
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void aProtocolMayHaveHundredsOfMessages(Compiler compiler) {
        int count = Depth.of(140, 140, 300); // more than the 128 cases of one method
        var records = IntStream.range(0, count)
                .mapToObj(i -> "record M" + i + "(int i) implements Message {}")
                .collect(joining("\n"));
        var handlers = IntStream.range(0, count / 2)
                .mapToObj(i -> "@On int on(Message.M" + (i * 2) + " message) { return " + i + "; }")
                .collect(joining("\n"));
        var sources = new Sources(temp)
                .add(
                        "p/Big.java",
                        "package p;" + IMPORTS
                                + "@Actor(Big.Message.class) final class Big { sealed interface Message {" + records
                                + "}" + handlers + "@On void rest(Message message) {} }");
        var result = compiler.compile(sources.files(), temp.resolve("out"), Compiler.libraries());
        assertThat(result.problems()).isEmpty();
        assertThat(result.generated().get("p/BigDispatch.java"))
                .contains("case " + count / 128 + " -> handleFrom" + count / 128 * 128 + "(");
    }

    @Test
    void aModuleNeedsNothingButCastyAndExportsNoHiddenType() {
        var sources = new Sources(temp)
                .add("module-info.java", "module app { requires transitive dev.casty; exports p; }")
                .add("p/Open.java", "package p;" + IMPORTS + """
                    @Actor public final class Open {
                        public sealed interface Message { }
                        public record Shown() implements Message { }
                        record Hidden() implements Message { }
                        @On void shown(Shown message, OpenContext ctx) {}
                        @On Hidden hidden(Hidden message) { return message; }
                        public Open(OpenRef next) {}
                    }
                    """);
        var result = Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new CastyProcessor()),
                List.of("--with-modules"));
        assertThat(result.problems()).isEmpty();
        assertThat(result.generated()).containsKey("p/OpenRef.java");
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void generatedCodeDoesNotDependOnFileOrder(Compiler compiler) {
        var sources = new Sources(temp)
                .add("a/One.java", "package a;" + IMPORTS + """
                    @Actor final class One {
                        record Go(TwoRef two) {}
                        @On TwoRef go(Go go, OneContext ctx) { return go.two(); }
                    }
                    """)
                .add("a/Two.java", "package a;" + IMPORTS + """
                    @Actor final class Two {
                        record Come(OneRef one) {}
                        @On OneRef come(Come come) { return come.one(); }
                        @Union({One.class, Two.class}) interface Both {}
                    }
                    """);
        var forwards = compiler.compile(sources.files(), temp.resolve("forwards"), Compiler.libraries());
        var backwards = compiler.compile(sources.files().reversed(), temp.resolve("backwards"), Compiler.libraries());
        assertThat(backwards.generated()).isEqualTo(forwards.generated());
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void componentNamesMayClashWithConstantsClassesAndEachOther(Compiler compiler) {
        var sources = new Sources(temp)
                .add("p/VAT.java", "package p; enum VAT { FULL, REDUCED }")
                .add("p/AssertionError.java", "package p; record AssertionError(int line) {}")
                .add("p/Names.java", "package p;" + IMPORTS + """
                    @Actor @Durable final class Names {
                        record Point(int X, int Y, int x) {}
                        record Words(int maxSize, int max_size, String 名) {}
                        record Text(String Encoding, java.util.Optional<String> Optional, String Codecs, int last) {}
                        sealed interface Message permits Go {}
                        record Go(Point point, Words words, Text text, VAT vat) implements Message {}
                        Message last;
                        record 名(int 名) implements dev.casty.Behavior {
                            @On public Message go(Go message) { return message; }
                        }
                        @On Message go(Go message) { return message; }
                    }
                    """);
        assertCompiles(compiler, sources);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void wildcardsAreAllowedAnywhereInStateAndMessages(Compiler compiler) {
        var sources = new Sources(temp)
                .add("p/Shapes.java", "package p;" + IMPORTS + """
                    import java.util.*;
                    @Actor @Durable final class Shapes {
                        sealed interface Shape { record Circle(int r) implements Shape {} }
                        record Rows<T>(List<T> rows) {}
                        record One<T>(T row) {}
                        sealed interface Either<A, B> {
                            record Left<A, B>(A a) implements Either<A, B> {}
                            record Right<A, B>(B b) implements Either<A, B> {}
                        }
                        record Go(Rows<List<? extends Shape>> rows, One<List<? extends Shape>> one, One<? extends Shape> some) {}
                        One<? extends Shape> some;
                        Either<? extends Shape, One<? extends List<? extends Shape>>> either;
                        Map<String, List<? extends Shape>> lists = new HashMap<>();
                        Map<String, Optional<? extends Shape>> options = new HashMap<>();
                        List<? extends Optional<? extends Shape>> row = List.of();
                        dev.casty.Recipient<? extends Go> next;
                        @On void go(Go message) {}
                    }
                    """)
                .add("p/Saving.java", "package p;" + IMPORTS + """
                    import java.util.*;
                    @Actor @Durable final class Saving {
                        record Go() {}
                        @SaveState List<? extends Optional<? extends Shapes.Shape>> save() { return List.of(); }
                        @LoadState void load(List<? extends Optional<? extends Shapes.Shape>> saved) {}
                        @On void go(Go message) {}
                    }
                    """);
        assertCompiles(compiler, sources);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void userTypesMayShareNamesWithInheritedMembersOfGeneratedCode(Compiler compiler) {
        var sources = new Sources(temp)
                .add("p/Restored.java", "package p; record Restored(java.util.List<? extends Restored> more) {}")
                .add("p/Loading.java", "package p; enum Loading { BEGUN, DONE }")
                .add("p/Detection.java", "package p;" + IMPORTS + """
                    @Actor @Durable final class Detection {
                        record Go(Restored restored) {}
                        record Open(Restored last) implements dev.casty.Behavior {
                            @On public void go(Go message) {}
                        }
                        Loading loading;
                        java.util.List<? extends Restored> all;
                        @On void go(Go message) {}
                    }
                    """);
        assertCompiles(compiler, sources);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void classesInTheUnnamedPackageMayShareNamesWithGeneratedClasses(Compiler compiler) {
        var sources = new Sources(temp)
                .add("State.java", "enum State { OPEN, CLOSED }")
                .add("Encoding.java", "record Encoding(String name) {}")
                .add("Door.java", IMPORTS + """
                    @Actor @Durable final class Door {
                        State state = State.OPEN;
                        java.util.List<? extends Encoding> encodings;
                        @On void go(State message) {}
                        @On State show(Encoding question) { return state; }
                    }
                    """);
        assertCompiles(compiler, sources);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void aGenericTypeNameMayExceedTheFileNameLimit(Compiler compiler) {
        var sources = new Sources(temp).add("p/Matches.java", "package p;" + IMPORTS + """
            @Actor final class Matches {
                record Pair<A, B>(A first, B second) {}
                record QualifiedContestant(String name) {}
                record Match<T>(Pair<T, T> contestants, Pair<QualifiedContestant, QualifiedContestant> judges) {}
                record Go(
                        Match<Pair<Match<Pair<QualifiedContestant, QualifiedContestant>>, QualifiedContestant>> first,
                        Match<Pair<Match<Pair<QualifiedContestant, QualifiedContestant>>, Integer>> second) {}
                @On void go(Go message) {}
            }
            """);
        assertCompiles(compiler, sources);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void stateInheritedFromAnotherPackageMustBePublic(Compiler compiler) {
        var sources = new Sources(temp)
                .add("base/Base.java", "package base; public abstract class Base { protected int count; }")
                .add("app/Cart.java", "package app;" + IMPORTS + """
                    @Actor @Durable final class Cart extends base.Base {
                        record Add() {}
                        @On void add(Add message) { count++; }
                    }
                    """);

        assertThat(compiler.compile(sources.files(), temp.resolve("out"), Compiler.libraries())
                        .errors())
                .singleElement()
                .asString()
                .contains("count is not accessible from the package app", "help: make it public;");
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anInfinitelyExpandingRecordIsAllowedAsAMessageButNotAsState(Compiler compiler) {
        var source = "package p;" + IMPORTS + """
            @Actor %s final class Forest {
                record Tree<T>(T value, Tree<java.util.List<T>> next) {}
                record Plant(Tree<String> tree) {}
                Tree<String> last;
                @On void plant(Plant plant) { last = plant.tree(); }
            }
            """;
        var message = new Sources(temp).add("p/Forest.java", source.formatted(""));
        assertThat(compiler.compile(message.files(), temp.resolve("message"), Compiler.libraries())
                        .problems())
                .isEmpty();

        var state = new Sources(temp).add("p/Forest.java", source.formatted("@Durable"));
        assertThat(compiler.compile(state.files(), temp.resolve("state"), Compiler.libraries())
                        .errors())
                .singleElement()
                .asString()
                .contains("CASTY-0201", "last cannot be persisted");
    }

    @Test
    void classFilesFromAnEarlierBuildAreNotNameConflicts() {
        var sources = new Sources(temp).add("p/Cart.java", "package p;" + IMPORTS + """
            @Actor final class Cart {
                record Add(CartRef to) {}
                @On void add(Add add, CartContext ctx) {}
            }
            """);
        var out = temp.resolve("out");
        Compiler.JAVAC.compile(sources.files(), out, Compiler.libraries());
        var path = new ArrayList<>(Compiler.libraries());
        path.add(out);
        var again = Compiler.JAVAC.compile(sources.files(), out, path);
        assertThat(again.problems()).isEmpty();
    }
}
