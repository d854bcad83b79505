package dev.casty.processor;

import static dev.casty.processor.SchemaModule.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that was written for other defaults never compiles unnoticed. These compilations have {@code -Werror}. */
class DefaultsTest {
    private static final String UPGRADE_STEP = "docs/reference/upgrading.md#changes-of-behavior";

    @TempDir
    Path folder;

    private SchemaModule module;

    @BeforeEach
    void createAModuleWithAnEmptySchema() {
        module = new SchemaModule(folder);
    }

    /** Returns a durable actor and a saga that have these elements in their annotations. */
    private static String classes(String elements) {
        return """
            @Actor(%1$s) @Durable final class Cart { int count; @On void ping(Ping ping) {} }
            @Saga(%1$s) @Keyed("trip") abstract class Trip {
                Trip(String id) {}
                @Start void plan(Ping ping) {}
                @Step void book() {}
            }
            """.formatted(elements);
    }

    /** Version 1 has no line. */
    private void recordWith(int version) {
        module.release(classes("")).deleteLines(":defaults");
        if (version > 1) {
            module.addLines(
                    "shop.Cart:defaults version %1$d\nshop.TripSaga:defaults version %1$d\n".formatted(version));
        }
    }

    @Test
    void aNewDurableClassIsRecordedWithVersion3() {
        var source = classes("") + "@Actor final class Clock { @On void ping(Ping ping) {} }";

        assertThat(module.clustered().release(source).compile(source).diagnostics())
                .isEmpty();
        assertThat(module.text().lines().filter(each -> each.contains(":defaults")))
                .containsExactly("shop.Cart:defaults version 3", "shop.TripSaga:defaults version 3");
    }

    @Test
    void theOptionAndTheElementFor3AreHarmlessEvenIfTheFileLacksTheLine() {
        recordWith(1);

        assertThat(module.compile(classes(""), "-Acasty.defaults=3").diagnostics())
                .isEmpty();
        assertThat(module.compile(classes("defaults = 3")).diagnostics()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "4", "latest"})
    void anyOtherOptionIsAnError(String value) {
        assertThat(module.check(classes(""), UPDATE, "-Acasty.defaults=" + value))
                .singleElement()
                .asString()
                .contains("[CASTY-0513] -Acasty.defaults=" + value, UPGRADE_STEP);
        assertThat(module.text()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 4})
    void anyOtherElementIsAnError(int version) {
        assertThat(module.check(classes("defaults = " + version), UPDATE, "-Acasty.defaults=3"))
                .hasSize(2)
                .allSatisfy(each ->
                        assertThat(each).contains("[CASTY-0513]", "declares defaults = " + version, UPGRADE_STEP));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aClassThatIsRecordedWithAnotherVersionGetsAnErrorUntilAnUpdate(int version) {
        recordWith(version);

        assertThat(module.check(classes("")))
                .satisfiesOnlyOnce(each -> assertThat(each).contains("[CASTY-0234] Trip"))
                .satisfiesOnlyOnce(each -> assertThat(each)
                        .contains(
                                "[CASTY-0234] Cart", "ctx.refuse", "timers", "rejects asks", "own SQL", UPGRADE_STEP));
        assertThat(module.remarks(classes(""), UPDATE, "--allow-warnings"))
                .filteredOn(each -> each.startsWith("WARNING: [CASTY-0234]"))
                .hasSize(2);
        assertThat(module.compile(classes("")).diagnostics()).isEmpty();
    }

    @Test
    void theLineInTheErrorSettlesItToo() {
        recordWith(1);

        module.addLines("shop.Cart:defaults version 3\n");
        assertThat(module.check(classes("")))
                .singleElement()
                .asString()
                .contains("[CASTY-0234] Trip", "shop.TripSaga:defaults version 3");

        module.addLines("shop.TripSaga:defaults version 3\n");
        assertThat(module.compile(classes("")).diagnostics()).isEmpty();
    }

    @Test
    void aConversionToMethodsDoesNotHideTheError() {
        module.release("@Actor @Durable final class Till { record Pay() {} int count; @On void pay(Pay pay) {} }")
                .deleteLines(":defaults");

        assertThat(module.check("@Actor(methods = true) @Durable final class Till { int count; @On void pay() {} }"))
                .singleElement()
                .asString()
                .contains("[CASTY-0234] Till");
    }
}
