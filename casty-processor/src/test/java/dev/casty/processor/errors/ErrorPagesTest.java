package dev.casty.processor.errors;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.processor.errors.UserCode.CompilerMessage;
import dev.casty.processor.report.Code;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the pages of {@code docs/errors} against the compiler. {@code -Dcasty.rewrite=true} updates their messages.
 */
class ErrorPagesTest {
    private static final boolean REWRITE = Boolean.getBoolean("casty.rewrite");

    /** Their examples need kapt, so the Kotlin sample's DiagnosticsTest covers these codes. */
    private static final Set<Code> KOTLIN =
            Set.of(Code.RECOMPUTED_PROPERTY, Code.UNUSABLE_KOTLIN, Code.UNRESOLVED_BY_KAPT);

    @TempDir
    Path folder;

    @Test
    void everyCodeHasAPageAndEveryPageACode() {
        assertThat(ErrorPage.names())
                .isEqualTo(Arrays.stream(Code.values())
                        .map(Code::toString)
                        .sorted()
                        .toList());
    }

    @Test
    void theIndexNamesEveryCodeAndItsTitle() {
        for (var code : Code.values()) {
            assertThat(ErrorPage.index().text()).contains("[" + code + "](" + code + ".md) | " + code.title() + " |");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPageHasTheTitleOfItsCode(Code code) {
        assertThat(ErrorPage.of(code).title()).isEqualTo("# " + code + ": " + code.title());
    }

    /** A quick build compiles only a sample, to save time. */
    private static Stream<Code> compiled() {
        return Arrays.stream(Code.values())
                .filter(each -> !KOTLIN.contains(each))
                .filter(each -> REWRITE || each.ordinal() % Depth.stride() == 0);
    }

    @ParameterizedTest
    @MethodSource("compiled")
    void theFailingExampleProducesExactlyTheMessageOnThePage(Code code) {
        var page = ErrorPage.of(code);
        var diagnostics = switch (code) {
            case AMBIGUOUS_NAME -> page.failing().withoutSources(folder);
            case MISSING_PARAMETER_NAMES -> page.failing().againFromClassFiles(folder, "-g:none");
            case LOCAL_MESSAGE -> page.failing().withCluster().javac(folder);
            default -> page.failing().javac(folder);
        };
        var errors = UserCode.errors(diagnostics).isEmpty() ? diagnostics : UserCode.errors(diagnostics);
        assertThat(errors).as(UserCode.format(diagnostics)).hasSize(1);
        var printed = errors.get(0).message().lines().map(String::stripTrailing).collect(joining("\n"));
        if (REWRITE) {
            page.rewrite(printed);
        } else {
            assertThat(printed).isEqualTo(page.message());
        }
        assertThat(errors.get(0).code()).isEqualTo(code.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-g", "-parameters"})
    void eitherOptionKeepsTheParameterNames(String option) {
        assertThat(ErrorPage.of(Code.MISSING_PARAMETER_NAMES).fixed().againFromClassFiles(folder, option))
                .isEmpty();
    }

    @Test
    void aNonDurableActorNeedsNoParameterNamesInACluster() {
        var greeter = """
            import dev.casty.annotation.*;
            @Actor
            final class Greeter {
                record Greet() {}
                private final String name;
                Greeter(String name) { this.name = name; }
                @On String greet(Greet greet) { return name; }
            }
            """;

        assertThat(new UserCode(List.of(greeter)).withCluster().againFromClassFiles(folder, "-g:none"))
                .isEmpty();
    }

    @Test
    void anOperationNeedsItsParameterNamesEvenIfNothingIsStored() {
        var code = ErrorPage.of(Code.OPERATION_TAKES_ITS_MESSAGE).fixed();

        assertThat(code.againFromClassFiles(folder, "-g:none"))
                .extracting(CompilerMessage::code)
                .containsExactly("CASTY-0122");
    }

    @ParameterizedTest
    @MethodSource("compiled")
    void fixedCodeCompilesWithoutAWarning(Code code) {
        List<CompilerMessage> diagnostics =
                ErrorPage.of(code).fixed().javac(folder, "-Xlint:all,-processing", "-Werror");
        assertThat(diagnostics).as(UserCode.format(diagnostics)).isEmpty();
    }
}
