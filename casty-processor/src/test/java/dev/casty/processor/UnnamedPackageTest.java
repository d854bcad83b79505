package dev.casty.processor;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated code never hides a class of the unnamed package, which it couldn't qualify. */
class UnnamedPackageTest {
    /** Uses every feature that adds a class to generated code. */
    private static final String PROGRAM = """
        import dev.casty.annotation.*;
        @Actor @Durable @Keyed("till") @StateVersion(2) @Supervised @Emits(value = Till.Sale.class, to = Audit.class)
        final class Till {
            sealed interface Sale {}
            record Sold(int cents) implements Sale {}
            record Pay(int cents) {}
            record Old(int euros) {}
            record Now(int cents) {}
            record Everything(%s) {}
            static final class Empty extends java.lang.RuntimeException {
                private static final long serialVersionUID = 1;
                Empty() {}
            }
            static final class Closed implements dev.casty.Behavior { @On void pay(Pay order) {} }
            int cents;
            java.util.Map<java.lang.Long, Everything> all = new java.util.HashMap<>();
            Till(int number, @Provided java.time.Clock clock) {}
            @Migrate(from = 1) static Now toCents(Old old) { return new Now(100 * old.euros()); }
            @OnStart void start() {}
            @On @Retry(maxBackoff = "5s") void pay(Pay order) throws Empty {}
            @On int take(Everything all) { return 0; }
            @OnResult(Till.class) void paid(Pay call, dev.casty.Result<java.lang.Void> result) {}
        }
        @Actor @Keyed("audit") final class Audit { @On void log(dev.casty.stream.Emitted<Till.Sale> sale) {} }
        @Union({Till.class}) interface Shops {}
        """;

    private static final Pattern CLASS_NAME = Pattern.compile("\\b([A-Z][a-z]\\w*)");
    private static final Pattern NESTED_CLASS = Pattern.compile("(?m)^ +[a-z ]*(?:class|record) (\\w+)");

    @TempDir
    Path temp;

    private Compiled compile(String folder, String source) {
        var sources = new Sources(temp.resolve(folder)).add("Till.java", source);
        var compiled = Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve(folder + "-out"),
                Compiler.libraries(),
                List.of(new CastyProcessor()),
                List.of("-Xlint:-auxiliaryclass"));
        assertThat(compiled.crash()).isEmpty();
        assertThat(compiled.problems()).isEmpty();
        return compiled;
    }

    /** Returns the names in the program's generated code, except those that the program and its top-level classes have. */
    private List<String> generatedNames(Pattern pattern) {
        var code = String.join(
                "\n",
                compile("plain", PROGRAM.formatted("int first")).generated().values());
        return pattern.matcher(code.replaceAll("(?s)/\\*.*?\\*/|\"[^\"\\n]*\"", ""))
                .results()
                .map(each -> each.group(1))
                .distinct()
                .filter(each -> !each.matches("(Till|Audit|Shops)(Ref|Context|Dispatch)"))
                .filter(each -> !Pattern.compile("(?<![.\\w])" + each + "\\b")
                        .matcher(PROGRAM)
                        .find())
                .toList();
    }

    @Test
    void aTypeMayHaveAnyNameThatGeneratedCodeUses() {
        var names = generatedNames(CLASS_NAME);
        assertThat(names)
                .contains("Wire", "State", "BaseHandlers", "Till_PayCodec", "Till_Sold_Codec", "Target", "String");

        var components = names.stream().map(each -> each + " a" + each).collect(joining(", "));
        var types = names.stream().map(each -> "enum " + each + " { ONE }").collect(joining("\n"));
        compile("types", PROGRAM.formatted(components) + types);
    }

    @Slow
    @Test
    void anActorMayHaveTheNameOfAnyNestedClass() {
        var names = generatedNames(NESTED_CLASS).stream().filter(each -> !each.startsWith("Till_"));

        assertThat(names)
                .contains("Wire", "Once")
                .allSatisfy(each -> compile(each, PROGRAM.formatted("").replace("Till", each)));
    }
}
