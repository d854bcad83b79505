package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class KeyedTest {

    private static final String KEYED = "@Keyed(\"cart\")";
    private static final String MAILER = """
        @Actor @Keyed("mailer") final class Mailer {
            record Mail(long order) {}
            @On String send(Mail mail) { return null; }
        }
        """;

    @TempDir
    Path folder;

    private static String cart(String keyed, String parameters) {
        return SchemaModule.cart(keyed, "Cart(" + parameters + ") {}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        @Keyed("basket") | String shop, int number        | the prefix of Cart has changed from "cart" to "basket"
        @Keyed("cart")   | int number, String shop        | the key of Cart has changed
        @Keyed("cart")   | String shop, String number     | the key of Cart has changed
        @Keyed("cart")   | String shop                    | the key of Cart has changed
        ''               | String shop, int number        | Cart is no longer a durable @Keyed actor
        """)
    void theSchemaRejectsAChangeOfTheNames(String keyed, String parameters, String error) {
        var module = new SchemaModule(folder).release(cart(KEYED, "String shop, int number"));

        assertThat(module.update(cart(keyed, parameters)))
                .singleElement()
                .asString()
                .contains("[CASTY-0705] " + error);
    }

    @Test
    void theSchemaRejectsAKeyTypeThatLosesValues() {
        var source = cart(KEYED, "Region region, long number") + "enum Region { NORTH, SOUTH }";
        var module = new SchemaModule(folder).release(source);

        assertThat(module.update(source.replace(", SOUTH", "").replace("long", "int")))
                .anyMatch(each -> each.contains("SOUTH"))
                .anyMatch(each -> each.contains("changed from long to int"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "mailer"     | "sender"    | [CASTY-0705] the prefix of Mailer has changed
        Mail(long    | Mail(UUID   | [CASTY-0221] order
        String send  | UUID send   | [CASTY-0221] the reply to
        """)
    void theSchemaCoversWhatOtherActorsStoreForAKeyedActor(String before, String after, String error) {
        var module = new SchemaModule(folder).release(MAILER);

        assertThat(module.update(MAILER.replace(before, after)))
                .singleElement()
                .asString()
                .contains(error);
    }

    @Test
    void aSchemaWithoutRepliesAndNonDurableActorsIsUpToDate() {
        var source = MAILER + cart(KEYED, "int number");
        var module = new SchemaModule(folder).release(source);
        module.deleteLines("shop.Mailer");
        module.deleteLines(" answers ");

        assertThat(module.check(source)).isEmpty();
    }

    @Test
    void aClassMayBecomeKeyedChangeItsIdleTimeAndWidenAnInteger() {
        var module = new SchemaModule(folder)
                .release(cart("", "int number"))
                .release(cart(KEYED, "int number"))
                .release(cart("@Keyed(value = \"cart\", idle = \"1h\")", "long number"));

        assertThat(module.text()).contains("shop.Cart keyed cart: (integer)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        @Keyed("cart")                     | List<String> key | [CASTY-0701] key is part of the key of Cart
        @Keyed("cart")                     | String... key    | [CASTY-0701] key is part of the key of Cart
        @Keyed("cart")                     | Ping key         | [CASTY-0701] key is part of the key of Cart
        @Keyed("cart")                     | Chain key        | [CASTY-0701] key.next is part of the key of Cart
        @Keyed("")                         | int key          | [CASTY-0703] the prefix must be a letter
        @Keyed(value = "a", idle = "0s")   | int key          | [CASTY-0703] idle must be positive, but was 0s
        @Keyed(value = "a", idle = "1day") | int key          | [CASTY-0502] idle = "1day" is not a valid duration
        """)
    void anInvalidKeyIsOneError(String keyed, String parameters, String error) {
        var source = cart(keyed, parameters) + "record Chain(int id, Chain next) {}";

        assertThat(new SchemaModule(folder).update(source))
                .singleElement()
                .asString()
                .contains(error);
    }

    @ParameterizedTest
    @EnumSource
    void theCodeForEveryKindOfKeyCompilesWithoutWarnings(Compiler compiler) {
        var sources = new Sources(folder.resolve("src")).add("shop/Seat.java", """
            package shop;
            import dev.casty.annotation.*;
            @Actor @Durable @Keyed("seat") public final class Seat {
                public enum Cabin { ECONOMY, @StableName("1st") FIRST }
                public record Id<T>(T value, byte check) {}
                public record Book() {}
                Seat(Id<java.util.UUID> key, Cabin system, Integer ctx, @Provided Runnable task) {}
                @On void book(Book order) {}
            }
            """);

        var result = compiler.compile(sources.files(), folder.resolve("out"), Compiler.libraries());

        assertThat(result.crash()).isEmpty();
        assertThat(result.problems()).isEmpty();
    }

    @Test
    void aKotlinDataClassIsAKeyUnlessItHasPropertiesOutsideItsConstructor() {
        var sources = new Sources(folder.resolve("src")).add("shop/Keys.java", """
            package shop;
            import dev.casty.annotation.*;
            final class Keys {
                record Ping() {}
                @Actor @Keyed("line") static final class ByLine { ByLine(Cart.Line line) {} @On void on(Ping p) {} }
                @Actor @Keyed("order") static final class ByOrder { ByOrder(Cart.Order order) {} @On void on(Ping p) {} }
            }
            """);
        var files = new ArrayList<>(sources.files());
        files.add(Path.of("src/test/resources/kotlin/Cart.java"));
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();

        var result = Compiler.JAVAC.compile(
                files, folder.resolve("out"), classPath, List.of(new CastyProcessor()), List.of());

        assertThat(result.errors()).singleElement().asString().contains("[CASTY-0701] order is part of the key");
        assertThat(result.generated().get("shop/Keys_ByLineRef.java"))
                .contains(".text(\"line.article\", line.getArticle()).number(line.getPieces())");
        assertThat(result.generated().get("shop/Keys_ByLineDispatch.java"))
                .contains("new Cart.Line(key.text(), (int) key.number(32))");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        quota                                   | true
        Objects.requireNonNull(quota, "quota")  | true
        quota.copy()                            | false
        """)
    void anActorIsStatelessOnlyIfItKeepsItsDependencyUnchanged(String value, boolean isStateless) throws IOException {
        var sources = new Sources(folder.resolve("src")).add("shop/Gate.java", """
            package shop;
            import dev.casty.annotation.*;
            import java.util.Objects;
            @Actor @Keyed("gate") final class Gate {
                interface Quota { Quota copy(); }
                record Take() {}
                private final Quota quota;
                Gate(int id, @Provided Quota quota) { this.quota = %s; }
                @On void take(Take take) {}
            }
            """.formatted(value));

        var result = Compiler.JAVAC.compile(
                sources.files(), folder.resolve("out"), Compiler.libraries(), List.of(new CastyProcessor()), List.of());

        assertThat(result.errors()).isEmpty();
        assertThat(result.generated().get("shop/GateDispatch.java"))
                .matches(code -> code.contains("isStateless") == isStateless);
    }
}
