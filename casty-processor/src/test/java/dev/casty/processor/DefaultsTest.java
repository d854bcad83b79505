package dev.casty.processor;

import static dev.casty.processor.SchemaModule.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which version of the defaults a class gets, and what the compiler reports. It runs with {@code -Werror}. */
class DefaultsTest {
    private static final String V1 = "-Acasty.defaults=1";
    private static final String V2 = "-Acasty.defaults=2";
    private static final String V3 = "-Acasty.defaults=3";
    private static final String IMPLICIT = "no version of the defaults is selected for ";

    @TempDir
    Path folder;

    private SchemaModule module;

    @BeforeEach
    void createAModuleWithAnEmptySchema() {
        module = SchemaModule.withoutDefaults(folder);
    }

    private static String actor(String name, String elements) {
        return "@Actor(%s) @Durable final class %s { int count; @On void ping(Ping ping) {} }\n"
                .formatted(elements, name);
    }

    /** Only version 3 rejects a step without an undo method. */
    private static String saga(String elements) {
        return """
            @Saga(%s) @Keyed("trip") abstract class Trip {
                Trip(String id) {}
                @Start void plan(Ping ping) {}
                @Step void first() {}
                @Step void second() {}
            }
            """.formatted(elements);
    }

    @Test
    void theElementTakesPrecedenceOverTheOption() {
        var generated = module.compile(
                        actor("Old", "defaults = 1") + actor("Cart", "") + actor("Till", "defaults = 3"), V2, UPDATE)
                .generated();

        assertThat(generated.get("shop/OldDispatch.java")).doesNotContain("efaults()");
        assertThat(generated.get("shop/CartDispatch.java")).containsIgnoringWhitespaces("defaults() { return 2; }");
        assertThat(generated.get("shop/TillDispatch.java")).containsIgnoringWhitespaces("defaults() { return 3; }");
        assertThat(module.text().lines().filter(each -> each.contains(":defaults")))
                .containsExactly("shop.Cart:defaults version 2", "shop.Till:defaults version 3");
    }

    @Test
    void aSagaIsCheckedAndRunsWithItsOwnVersion() {
        assertThat(module.check(saga("defaults = 3"), UPDATE))
                .singleElement()
                .asString()
                .contains("CASTY-0777");

        var older = module.compile(saga("defaults = 2"), V3, UPDATE);

        assertThat(older.errors()).isEmpty();
        assertThat(older.generated().get("shop/TripDispatch.java"))
                .containsIgnoringWhitespaces("defaults() { return 2; }");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 4})
    void anUnknownVersionIsAnError(int version) {
        var element = "defaults = " + version;

        assertThat(module.check(actor("Cart", element) + saga(element), UPDATE))
                .filteredOn(
                        each -> each.contains("[CASTY-0513]") && each.contains("from 1 to 3, but declares " + version))
                .hasSize(2);
    }

    @Test
    void loweringADeclaredVersionIsReportedWhateverTheOptionIs() {
        module.release(actor("Cart", "defaults = 3"));

        assertThat(module.remarks(actor("Cart", "defaults = 3"), V1)).isEmpty();
        assertThat(module.remarks(actor("Cart", "defaults = 2"), V3))
                .singleElement()
                .asString()
                .contains("WARNING: [CASTY-0233]", "compiled with version 2", "help: declare defaults = 3 in @Actor;");
    }

    @Test
    void aDeletedClassStaysANoteInAModuleWithoutTheOption() {
        module.release(actor("Cart", "defaults = 1") + actor("Till", "defaults = 3"));

        assertThat(module.remarks(actor("Cart", "defaults = 1")))
                .singleElement()
                .asString()
                .startsWith("NOTE: [CASTY-0222] the durable actor shop.Till ");
    }

    @Test
    void aMissingFileIsOneWarningIfAnyClassHasNewerDefaults() throws IOException {
        Files.delete(folder.resolve("casty.schema"));

        assertThat(module.remarks(actor("Cart", "defaults = 1"), V3))
                .singleElement()
                .asString()
                .startsWith("NOTE: [CASTY-0224]");
        assertThat(module.remarks(actor("Cart", "defaults = 1") + actor("Till", "defaults = 3")))
                .singleElement()
                .asString()
                .startsWith("WARNING: [CASTY-0224]");
    }

    @Test
    void anImplicitVersionIsANoteWhileAndAfterTheFileIsFilled() {
        var source = actor("Cart", "") + saga("") + actor("Till", "defaults = 1")
                + "@Actor final class Clock { @On void ping(Ping ping) {} }";
        var note = "NOTE: " + IMPLICIT + "Cart and Trip, so";

        assertThat(module.remarks(source, UPDATE))
                .allMatch(each -> each.startsWith("NOTE"))
                .anyMatch(each -> each.startsWith(note));
        assertThat(module.remarks(source)).singleElement().asString().startsWith(note);
        assertThat(module.check(source)).isEmpty();
    }

    @Test
    void anImplicitVersionIsAWarningIfTheFileIsReportedAsEmpty() {
        assertThat(module.remarks(actor("Cart", "")))
                .singleElement()
                .asString()
                .startsWith("WARNING: " + IMPLICIT + "Cart,");
    }

    @Test
    void anExplicitVersion1IsNotReported() {
        assertThat(module.remarks(actor("Cart", "") + saga(""), V1)).isEmpty();
        assertThat(module.remarks(actor("Cart", "defaults = 1") + saga("defaults = 1")))
                .isEmpty();
    }
}
