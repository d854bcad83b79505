package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which values can be a projection's partition key. */
class PartitionKeyTest {
    private static List<String> errors(Path folder, String parameters) {
        return new SchemaModule(folder)
                .update(SchemaModule.cart(
                                "@Keyed(\"cart\") @Emits(Ping.class) @EventLog", "Cart(" + parameters + ") {}")
                        + """
                        record Id(String value) {}
                        record TenantId(String tenant, String value) {}
                        @Projection(value = "carts", of = Cart.class, partitions = 2, partitionBy = "cart")
                        class Carts { @On void add(Ping ping) {} }
                        """);
    }

    @Test
    void aKeyWithSeveralPartsIsRejected(@TempDir Path folder) {
        for (var parameters : List.of("String tenant, String id", "TenantId id")) {
            assertThat(errors(folder, parameters)).singleElement().asString().contains("CASTY-0768", "several parts");
        }
    }

    @Test
    void aComponentIsSensitiveThroughASupertypeOfItsEvent(@TempDir Path folder) {
        var errors = new SchemaModule(folder)
                .update(SchemaModule.cart("@Keyed(\"cart\") @Emits(Sold.class) @EventLog", "Cart(String id) {}") + """
                    @Sensitive interface Personal {}
                    record Sold(String buyer) implements Personal {}
                    @Projection(value = "sales", of = Cart.class, partitions = 2, partitionBy = "buyer")
                    class Sales { @On void add(Sold sold) {} }
                    """);

        assertThat(errors).singleElement().asString().contains("CASTY-0768", "@Sensitive");
    }

    @Test
    void aWrappedValueWithADependencyIsOnePart(@TempDir Path folder) {
        assertThat(errors(folder, "Id id, @Provided Random random")).isEmpty();
    }
}
