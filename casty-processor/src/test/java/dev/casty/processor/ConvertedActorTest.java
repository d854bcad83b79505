package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The analyses of an actor's source give the same results whether it, and the actors that it calls, use methods or records. */
@Slow
class ConvertedActorTest {
    private static final String HEADER = """
        package shop;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import java.util.*;
        """;

    /** Its operations are named like the methods that modify a collection or a bean. */
    private static final String CART = """
        @Actor«(methods = true)¦» final class Cart {
            «¦record Add(List<String> items) {} record Clear() {} record SetLimit(int limit) {} record Fail(Reason why) {}»
            record Reason(String text) {}
            @On void add(«List<String> items¦Add m») {}
            @On void clear(«¦Clear m») {}
            @On void setLimit(«int limit¦SetLimit m») {}
            @On void fail(«Reason why¦Fail m») {}
        }
        """;

    @TempDir
    Path temp;

    @Test
    void aCallOfAnOperationIsNoChangeOfTheFieldWithTheRef() {
        assertThat(warningsInBothStyles("""
            @Actor(«methods = true, ¦»refusals = IllegalStateException.class) final class Till {
                «¦record Pay() {} record Notify() {} record Count() {}»
                CartRef cart;
                List<CartRef> carts = new ArrayList<>();
                @On void pay(«¦Pay m») {
                    cart.«clear()¦ask(new Cart.Clear())»;
                    cart.«setLimit(1)¦ask(new Cart.SetLimit(1))»;
                    carts.get(0).«clear()¦ask(new Cart.Clear())»;
                    throw new IllegalStateException();
                }
                @On void tell(«¦Notify m») {
                    cart.«send().clear()¦send(new Cart.Clear())»;
                    throw new IllegalStateException();
                }
                @On void count(«¦Count m») {
                    carts.clear();
                    throw new IllegalStateException();
                }
            }
            """))
                .satisfiesExactlyInAnyOrder(
                        each -> assertThat(each).contains("tell", "sends a message"),
                        each -> assertThat(each).contains("count", "changes carts"));
    }

    @Test
    void aCallOfAnOperationIsNoChangeOfTheConfiguration() {
        assertThat(warningsInBothStyles("""
            @Actor«(methods = true)¦» @Durable final class Till {
                «¦record Pay(List<String> log) {}»
                final CartRef cart;
                final Map<String, CartRef> carts;
                final List<String> notes;
                final List<String> log;
                Till(CartRef cart, Map<String, CartRef> carts, List<String> notes, List<String> log) {
                    this.cart = cart; this.carts = carts; this.notes = notes; this.log = log;
                }
                @On void pay(«List<String> log¦Pay m») {
                    cart.«setLimit(1)¦ask(new Cart.SetLimit(1))»;
                    carts.get("a").«send().clear()¦send(new Cart.Clear())»;
                    cart.«send().fail(new Cart.Reason("a"))¦send(new Cart.Fail(new Cart.Reason("a")))»;
                    «log¦m.log()».add("paid");
                    notes.add("paid");
                }
            }
            """)).singleElement().asString().contains("CASTY-0212", "notes");
    }

    @Test
    void anArgumentIsTrackedLikeAComponentInAVariable() {
        assertThat(warningsInBothStyles("""
            @Actor«(methods = true)¦» @Durable final class Till {
                «¦record Load(List<String> list) {} record Keep(List<String> list) {} record Show() {}»
                List<String> open = new ArrayList<>();
                List<String> closed = new ArrayList<>();
                List<String> kept = new ArrayList<>();
                List<String> shown = new ArrayList<>();
                transient List<String> view;
                transient List<CartRef> carts = new ArrayList<>();
                @On void load(«List<String> list¦Load m») { «¦var list = m.list();» open = list; closed = list; open.add("a"); }
                @On void keep(«List<String> list¦Keep m») { «¦var list = m.list();» kept = list; view = Collections.unmodifiableList(list); }
                @On void show(«¦Show m») { shown = new ArrayList<>(); carts.get(0).«send().add(shown)¦send(new Cart.Add(shown))»; }
            }
            """))
                .anySatisfy(each -> assertThat(each).contains("open", "closed"));
    }

    @Test
    void aViewThatCallsAnOperationReadsItsFields() {
        assertThat(warningsInBothStyles("""
            @Actor«(methods = true)¦» @Durable @Keyed("till") final class Till {
                «¦record Pay() {} record Total() {}»
                record Row(int total) {}
                int paid;
                transient int cached;
                Till(String name) {}
                @On void pay(«¦Pay m») { cached = ++paid; }
                «@On¦@On int total(Total m) { return total(); }» int total() { return cached; }
                @View Row row() { return new Row(total()); }
            }
            """))
                .anySatisfy(each -> assertThat(each).contains("cached"));
    }

    @Test
    void theChecksumOfAViewCoversOnlyTheOperationsThatItCalls() throws IOException {
        var till = """
            @Actor«(methods = true)¦» @Durable @Keyed("till") final class Till {
                «¦record Max(int a, int b) {} record Total() {} record Fee() {}»
                record Row(int total) {}
                int paid;
                Till(String name) {}
                @On void max(«int a, int b¦Max m») { paid++; }
                @On int fee(«¦Fee m») { return 0; }
                int fee(int cents) { return cents / 100; }
                «@On¦@On int total(Total m) { return total(); }» int total() { return paid + 1; }
                @View Row row() { return new Row(Math.max(total(), fee(paid))); }
            }
            """;

        var checksum = checksumOf(Style.METHODS, till);

        assertThat(checksum).isEqualTo(checksumOf(Style.RECORDS, till));
        assertThat(checksum).isNotEqualTo(checksumOf(Style.METHODS, till.replace("paid + 1", "paid + 2")));
    }

    private String checksumOf(Style style, String till) throws IOException {
        var folder = Files.createTempDirectory(temp, "till");
        var schema = Files.createFile(folder.resolve("casty.schema"));
        var sources = new Sources(folder.resolve("src")).add("shop/Till.java", HEADER + style.render(till));
        compile(sources.files(), folder.resolve("out"), "-Acasty.schema=" + schema, "-Acasty.schema.update=true");
        return Files.readAllLines(schema).stream()
                .filter(each -> each.contains(":view runs"))
                .findFirst()
                .orElseThrow();
    }

    /** Also compares how the state is tracked, and a clean build with one in which the cart is already compiled. */
    private List<String> warningsInBothStyles(String till) {
        var withRecords = compile(Style.RECORDS, till, temp.resolve("records"), false);
        for (boolean isIncremental : List.of(false, true)) {
            var withMethods = compile(Style.METHODS, till, temp.resolve("methods" + isIncremental), isIncremental);
            assertThat(Style.warnings(withMethods)).isEqualTo(Style.warnings(withRecords));
            assertThat(tracking(withMethods)).isEqualTo(tracking(withRecords));
        }
        return Style.warnings(withRecords);
    }

    private static List<String> tracking(Compiled compiled) {
        return compiled.diagnostics().stream()
                .map(each -> each.getMessage(Locale.ROOT))
                .filter(each -> each.contains("state of"))
                .toList();
    }

    private static Compiled compile(Style style, String till, Path folder, boolean isIncremental) {
        var sources = new Sources(folder.resolve("src"))
                .add("shop/Cart.java", HEADER + style.render(CART))
                .add("shop/Till.java", HEADER + style.render(till))
                .files();
        var out = folder.resolve("out");
        if (isIncremental) {
            compile(sources.subList(0, 1), out);
        }
        return compile(sources.subList(isIncremental ? 1 : 0, 2), out);
    }

    private static Compiled compile(List<Path> sources, Path out, String... options) {
        var compiled = Compiler.JAVAC.compile(
                sources,
                out,
                Stream.concat(Compiler.libraries().stream(), Stream.of(out)).toList(),
                List.of(new CastyProcessor()),
                Stream.concat(Stream.of("-Acasty.print=state", "-g", "--allow-warnings"), Stream.of(options))
                        .toList());
        assertThat(compiled.crash()).isEmpty();
        assertThat(compiled.errors()).isEmpty();
        return compiled;
    }
}
