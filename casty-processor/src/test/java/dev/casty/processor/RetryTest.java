package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.spi.ActorType;
import dev.casty.spi.RetrySettings;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles handlers with {@code @Retry} and checks the settings that the generated actor type returns. */
class RetryTest {
    private static final String HEADER = "package shop; import dev.casty.*; import dev.casty.annotation.*;\n";

    private static final String BASE = """
        package base;
        import dev.casty.annotation.*;
        public abstract class Base {
            public record Inherited() {}
            public record Overridden() {}
            public record Replaced() {}
            @On @Retry(maxAttempts = 4, multiplier = 3, timeLimit = "1h", abortOn = java.io.IOException.class)
            public void inherited(Inherited message) {}
            @On @Retry(maxAttempts = 5) public void overridden(Overridden message) {}
            @On @Retry(maxAttempts = 6, timeLimit = "1h") public void replaced(Replaced message) {}
        }
        """;

    @TempDir
    Path temp;

    static List<Compiler> compilers() {
        return Compiler.tried();
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void settingsHoldOnlyTheValuesThatWereSet(Compiler compiler) throws Exception {
        var settings = settings(compiler, """
            @Actor final class Gateway {
                record Full() {} record Partial() {} record Plain() {}
                @Deprecated static final class Declined extends Exception { private static final long serialVersionUID = 1; }
                @On
                @Retry(maxAttempts = Retry.UNLIMITED, initialBackoff = "500ms", maxBackoff = "1m30s", multiplier = 1.5,
                        timeLimit = "720h1ms", abortOn = {Declined.class, Error.class})
                void full(Full message) {}
                @On @Retry(maxAttempts = 1) void partial(Partial message) {}
                @On void plain(Plain message) {}
            }
            """);

        var full = settings.get("Full");
        assertThat(full.maxAttempts()).hasValue(Integer.MAX_VALUE);
        assertThat(full.initialBackoff()).hasValue(Duration.ofMillis(500));
        assertThat(full.maxBackoff()).hasValue(Duration.ofSeconds(90));
        assertThat(full.multiplier()).hasValue(1.5);
        assertThat(full.timeLimit()).hasValue(Duration.ofDays(30).plusMillis(1));
        assertThat(full.abortOn())
                .extracting(Class::getName)
                .containsExactly("shop.Gateway$Declined", "java.lang.Error");
        assertThat(settings.get("Partial"))
                .usingRecursiveComparison()
                .isEqualTo(RetrySettings.builder().maxAttempts(1).build());
        assertThat(settings.get("Plain")).isSameAs(RetrySettings.NONE);
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void aPolicyCoversTheMessagesOfItsHandlerInAllBehaviors(Compiler compiler) throws Exception {
        var settings = settings(compiler, """
            @Actor final class Gateway {
                sealed interface Payment {}
                record Charge() implements Payment {} record Refund() implements Payment {}
                record Quote() implements Payment {} record Reopen() {}
                @On @Retry(timeLimit = "60s", abortOn = {Error.class, Exception.class}) void any(Payment message) {}
                @On void quote(Quote message) {}
                @On void reopen(Reopen message) {}
                // The constant for this behavior would have the same name as the one for the settings of any().
                static final class AnyRetry implements Behavior {
                    @On @Retry(timeLimit = "1m", abortOn = {Exception.class, Error.class}) void charge(Charge message) {}
                    @On @Retry(maxAttempts = 7) void reopen(Reopen message) {}
                }
            }
            """);

        assertThat(settings.get("Charge").timeLimit()).hasValue(Duration.ofMinutes(1));
        assertThat(settings.get("Refund")).isSameAs(settings.get("Charge"));
        assertThat(settings.get("Quote")).isSameAs(RetrySettings.NONE);
        assertThat(settings.get("Reopen").maxAttempts()).hasValue(7);
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void anOverrideInheritsThePolicyFromAClassFileUnlessItDeclaresItsOwn(Compiler compiler) throws Exception {
        compileLibrary(compiler, BASE);

        var settings = settings(compiler, """
            @Actor final class Gateway extends base.Base {
                @Override public void overridden(Overridden message) {}
                @Override @Retry(maxAttempts = 9) public void replaced(Replaced message) {}
            }
            """);

        assertThat(settings.get("Inherited").maxAttempts()).hasValue(4);
        assertThat(settings.get("Inherited").multiplier()).hasValue(3);
        assertThat(settings.get("Inherited").abortOn()).isEqualTo(List.of(IOException.class));
        assertThat(settings.get("Overridden").maxAttempts()).hasValue(5);
        assertThat(settings.get("Replaced").maxAttempts()).hasValue(9);
        assertThat(settings.get("Replaced").timeLimit()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void anInheritedExceptionClassMustBeAccessibleFromTheActorsPackage(Compiler compiler) {
        compileLibrary(
                compiler,
                BASE.replace("java.io.IOException", "Hidden")
                        + "final class Hidden extends Exception { private static final long serialVersionUID = 1; }");

        assertThat(compile(compiler, "@Actor final class Gateway extends base.Base {}")
                        .errors())
                .singleElement()
                .asString()
                .contains("[CASTY-0509] Hidden in abortOn");
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void anActorWithoutTheAnnotationGetsNoRetryCode(Compiler compiler) {
        var result = compile(
                compiler, "@Actor final class Gateway { record Charge() {} @On void charge(Charge message) {} }");

        assertThat(result.generated().values()).isNotEmpty().noneMatch(each -> each.contains("Retry"));
    }

    private void compileLibrary(Compiler compiler, String source) {
        var sources = new Sources(temp.resolve("library-sources")).add("base/Base.java", source);
        assertThat(compiler.compile(sources.files(), temp.resolve("library"), Compiler.libraries())
                        .errors())
                .isEmpty();
    }

    private Compiled compile(Compiler compiler, String source) {
        var classPath = new ArrayList<>(Compiler.libraries());
        if (Files.exists(temp.resolve("library"))) {
            classPath.add(temp.resolve("library"));
        }
        var sources = new Sources(temp.resolve("sources")).add("shop/Gateway.java", HEADER + source);
        return compiler.compile(sources.files(), temp.resolve("out"), classPath);
    }

    /** Returns the settings of the actor {@code Gateway}, keyed by the simple name of the message. */
    private Map<String, RetrySettings> settings(Compiler compiler, String source) throws Exception {
        var result = compile(compiler, source);
        assertThat(result.crash()).isEmpty();
        assertThat(result.problems()).isEmpty();
        var path = new URL[] {
            temp.resolve("out").toUri().toURL(), temp.resolve("library").toUri().toURL()
        };
        try (var loader = new URLClassLoader(path, getClass().getClassLoader())) {
            var field = loader.loadClass("shop.GatewayDispatch").getDeclaredField("TYPE");
            field.setAccessible(true);
            var type = (ActorType<?, ?>) field.get(null);
            var settings = new HashMap<String, RetrySettings>();
            for (int number = 0; number < type.messages().size(); number++) {
                settings.put(type.messages().classOf(number).getName().replaceAll(".*\\$", ""), type.retry(number));
            }
            return settings;
        }
    }
}
