package dev.casty.processor;

import static dev.casty.processor.SchemaModule.actor;
import static dev.casty.processor.SchemaModule.cart;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema gate checks migrations against the versions that journals may contain. */
@Slow
class SchemaMigrationTest {
    private static final String FIRST = cart("", "record Line(String price, int count) {} List<Line> lines; int fee;");
    private static final String SPLIT = """
        record OldLine(String price, int count) {}
        record V1(List<OldLine> lines) {}
        record V2(List<Line> lines) {}
        @Migrate(from = 1) static V2 split(V1 old) { return null; }
        """;
    private static final String FIELDS = "record Line(long price, String currency) {} List<Line> lines; int fee;";
    private static final String SECOND = cart("@Durable @StateVersion(2)", FIELDS + SPLIT);

    @TempDir
    Path temp;

    private SchemaModule module;

    @BeforeEach
    void releaseTheFirstVersion() {
        module = new SchemaModule(temp).release(FIRST);
    }

    private void assertRefused(String source, String... words) {
        assertThat(module.update(source)).singleElement().asString().contains(words);
    }

    @Test
    void aNewVersionArchivesTheOldLines() {
        assertThat(module.check(SECOND)).singleElement().asString().contains("does not list version 2 of Cart yet");

        var text = module.release(SECOND).text();

        assertThat(text).endsWith("""
            shop.Cart had v1: shop.Cart keeps fee: int
            shop.Cart had v1: shop.Cart keeps lines: List<shop.Cart$Line>
            shop.Cart had v1: shop.Cart$Line has count: int
            shop.Cart had v1: shop.Cart$Line has price: String
            shop.Cart keeps fee: int
            shop.Cart keeps lines: List<shop.Cart$Line>
            shop.Cart needs ()
            shop.Cart takes shop.Ping: shop.Ping
            shop.Cart version 2
            shop.Cart$Line has currency: String
            shop.Cart$Line has price: long
            shop.Cart:defaults version 3
            shop.Ping has nothing
            """);
        assertThat(module.check(SECOND)).isEmpty();
        assertThat(module.release(SECOND).text()).isEqualTo(text);
    }

    @Test
    void aMigrationMustReadEverythingThatWasStored() {
        assertRefused(SECOND.replace("OldLine(String price", "OldLine(long price"), "[CASTY-0221] price of OldLine");
        assertRefused(SECOND.replace(", int count", ""), "[CASTY-0225] the stored values of count in OldLine");
        assertRefused(SECOND.replace("V1(List<", "V1(Set<"), "[CASTY-0221] lines in the parameter of split");
        assertRefused(SECOND.replace("> lines) {}\nrecord V2", "> lines, int fe) {}\nrecord V2"), "did you mean fee?");
        assertRefused(SECOND.replace("V2(", "V2(int fee, "), "[CASTY-0225] split overwrites the stored values of fee");
    }

    @Test
    void theHelpForAComponentThatAMigrationOmitsNamesItsOldType() {
        assertRefused(SECOND.replace(", int count", ""), "to read the values in split, add count to OldLine");
    }

    @Test
    void aChangedTypeAndALossAreReportedTogether() {
        assertThat(module.update(FIRST.replace(", int count", "").replace("int fee", "String fee")))
                .satisfiesExactlyInAnyOrder(
                        error -> assertThat(error).contains("[CASTY-0221] fee of Cart"),
                        error -> assertThat(error).contains("[CASTY-0225] the stored values of count"));
    }

    @Test
    void fieldsThatNoMigrationTakesFollowTheOrdinaryRules() {
        assertRefused(SECOND.replace("int fee;", "String fee;"), "[CASTY-0221] fee of Cart");
        assertRefused(SECOND.replace("int fee;", ""), "[CASTY-0225] the stored values of fee");
    }

    @Test
    void aLaterMigrationReadsAFieldOfEveryEarlierVersion() {
        module.release(SECOND.replace("int fee;", "long fee;"));
        var third = cart("@Durable @StateVersion(3)", FIELDS.replace("int fee", "String fee") + SPLIT + """
            record Number(long fee) {}
            record Text(String fee) {}
            @Migrate(from = 2) static Text format(Number old) { return null; }
            """);

        assertRefused(third.replace("Number(long", "Number(int"), "casty.schema, v2: shop.Cart keeps fee: long");
        assertThat(module.release(third).check(third)).isEmpty();
        assertThat(module.text()).contains("had v1", "had v2", "version 3").doesNotContain("version 2");
    }

    @Test
    void aMigrationCanBeRemovedTogetherWithItsLinesButTheVersionStays() {
        module.release(SECOND);
        var tidy = cart("@Durable @StateVersion(2)", FIELDS);
        assertRefused(tidy, "[CASTY-0228] Cart has no migration from version 1");

        module.deleteLines("had v1");

        assertThat(module.check(tidy)).isEmpty();
        assertRefused(cart("", FIELDS), "[CASTY-0228] Cart has version 1, but journals may contain version 2");
    }

    @Test
    void aRecordThatAnotherActorStoresMustBeMigratedThereToo() {
        var till = actor("Till", "", "List<Cart.Line> lines;");
        module.release(FIRST + till);
        assertThat(module.update(SECOND + till))
                .satisfiesExactly(
                        changed -> assertThat(changed).contains("[CASTY-0221] price of Line"),
                        lost -> assertThat(lost).contains("[CASTY-0225] the stored values of count in Line"));

        var both = SECOND
                + actor(
                        "Till",
                        "@Durable @StateVersion(2)",
                        "List<Cart.Line> lines; @Migrate(from = 1) static Cart.V2 split(Cart.V1 old) { return null; }");

        assertThat(module.release(both).check(both)).isEmpty();
    }

    @Test
    void theValueOfASaveStateMethodIsChecked() {
        var saving = "@SaveState %1$s save() { return null; } @LoadState void load(%1$s saved) {}";
        module.release(FIRST + actor("Meter", "", saving.formatted("String")));
        var second = FIRST
                + actor(
                        "Meter",
                        "@Durable @StateVersion(2)",
                        saving.formatted("Long") + "@Migrate(from = 1) static Long parse(String old) { return null; }");

        assertRefused(second.replace("String old", "UUID old"), "[CASTY-0221] the state in the parameter of parse");
        assertThat(module.release(second).check(second)).isEmpty();
    }
}
