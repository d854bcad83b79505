package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a projection's name and emitters against the schema file. */
class ProjectionSchemaTest {
    private static final String EMITTERS = SchemaModule.actor("Cart", "@Emits(Ping.class) @EventLog", "")
            + SchemaModule.actor("Till", "@Emits(Ping.class) @EventLog", "");
    private static final String REVENUE = projection("Revenue", "revenue", "Cart.class");

    private SchemaModule module;

    private static String projection(String type, String name, String emitters) {
        return "@Projection(value = \"%s\", of = {%s}) class %s { @On void add(Ping ping) {} }\n"
                .formatted(name, emitters, type);
    }

    @BeforeEach
    void release(@TempDir Path folder) {
        module = new SchemaModule(folder).release(EMITTERS + REVENUE);
    }

    @Test
    void aNewNameIsRejectedEvenWithANewClassUntilTheOldLinesAreDeleted() {
        var renamed = EMITTERS + projection("Turnover", "turnover", "Cart.class");
        assertThat(module.update(EMITTERS + projection("Revenue", "turnover", "Till.class")))
                .singleElement()
                .asString()
                .contains("CASTY-0765", "keep the name \"revenue\"");
        assertThat(module.update(renamed)).singleElement().asString().contains("CASTY-0765");

        module.deleteLines("projection:revenue");
        assertThat(module.update(renamed)).isEmpty();
    }

    @Test
    void aSecondProjectionMayTakeOverTheClassName() {
        module.release(EMITTERS
                + projection("OldRevenue", "revenue", "Cart.class")
                + projection("Revenue", "revenue2", "Cart.class"));
        assertThat(module.text())
                .contains(
                        "projection:revenue follows shop.Cart: shop.OldRevenue",
                        "projection:revenue2 follows shop.Cart: shop.Revenue");
    }

    @Test
    void anAddedEmitterMustBeRecordedAndThenKept() {
        var both = EMITTERS + projection("Revenue", "revenue", "Cart.class, Till.class");
        assertThat(module.check(both)).singleElement().asString().contains("CASTY-0223", "Only a rebuild");
        assertThat(module.release(both).update(EMITTERS + REVENUE))
                .singleElement()
                .asString()
                .contains("CASTY-0765", "no longer has the emitter shop.Till");
    }

    @Test
    void aFileWithoutProjectionsCausesOnlyANote() {
        module.deleteLines("projection:");
        assertThat(module.check(EMITTERS + REVENUE)).isEmpty();
        assertThat(module.remarks(EMITTERS + REVENUE))
                .singleElement()
                .asString()
                .startsWith("NOTE")
                .contains("all projections");
    }
}
