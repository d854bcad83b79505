package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how builds find, update and merge a schema file, including partial compilations. */
@Slow
class SchemaGateTest {
    private static final String CART = """
        package shop;
        import dev.casty.annotation.*;
        import java.util.*;
        @Actor @Durable final class Cart {
            record Add(String sku) {}
            record Line(int quantity) {}
            Map<String, Line> items = new HashMap<>();
            @On void add(Add order) {}
        }
        """;

    private static final String TILL = """
        package shop;
        import dev.casty.annotation.*;
        @Actor @Durable final class Till {
            record Pay(int amount) {}
            int coins;
            @On int pay(Pay order) { return coins; }
        }
        """;

    private static final String CART_LINES = """
        shop.Cart keeps items: Map<String,shop.Cart$Line>
        shop.Cart needs ()
        shop.Cart takes shop.Cart$Add: shop.Cart$Add
        shop.Cart$Add has sku: String
        shop.Cart$Line has quantity: int
        shop.Cart:defaults version 3
        """;

    private static final String TILL_LINES = """
        shop.Till keeps coins: int
        shop.Till needs ()
        shop.Till takes shop.Till$Pay: shop.Till$Pay
        shop.Till$Pay has amount: int
        shop.Till:defaults version 3
        """;

    /** With this class on the class path, the data that nodes exchange is checked too. */
    private static final String CLUSTER = "package dev.casty.cluster; public interface ClusterScope {}";

    @TempDir
    Path temp;

    private List<String> compile(Compiler compiler, Sources sources, String... options) {
        var all = new ArrayList<>(List.of("-Xlint:none"));
        all.addAll(List.of(options));
        if (compiler == Compiler.ECJ) {
            all.remove(0);
        }
        return compiler.compile(
                        sources.files(),
                        temp.resolve("out"),
                        Compiler.libraries(),
                        List.of(new CastyProcessor(), new IndexProcessor()),
                        all)
                .errors();
    }

    private Path file() {
        return temp.resolve("casty.schema");
    }

    private String[] update() {
        return new String[] {"-Acasty.schema=" + file(), "-Acasty.schema.update=true"};
    }

    private String check() {
        return "-Acasty.schema=" + file();
    }

    private static List<String> facts(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(each -> !each.startsWith("#"))
                .toList();
    }

    private Sources source(String path, String text) {
        return new Sources(temp.resolve("src")).add(path, text);
    }

    @ParameterizedTest
    @EnumSource
    void anUpdateCreatesTheFileAndLaterBuildsPass(Compiler compiler) throws IOException {
        var sources = source("shop/Cart.java", CART).add("shop/Till.java", TILL);
        assertThat(compile(compiler, sources, check()))
                .singleElement()
                .asString()
                .contains("[CASTY-0224] cannot find the schema file");

        assertThat(compile(compiler, sources, update())).isEmpty();
        var written = Files.readString(file());
        assertThat(String.join("\n", facts(file())) + "\n").isEqualTo(CART_LINES + TILL_LINES);

        assertThat(compile(compiler, sources, check())).isEmpty();
        assertThat(compile(compiler, sources, update())).isEmpty();
        assertThat(file()).hasContent(written);
    }

    @Test
    void aPartialCompilationKeepsTheLinesOfOtherActors() throws IOException {
        compile(Compiler.JAVAC, source("shop/Cart.java", CART).add("shop/Till.java", TILL), update());

        var wider = source("shop/Cart.java", CART.replace("int quantity", "int quantity, long weight"));
        assertThat(compile(Compiler.JAVAC, wider, check()))
                .singleElement()
                .asString()
                .contains("[CASTY-0223] casty.schema does not list weight of Line yet");
        assertThat(compile(Compiler.JAVAC, wider, update())).isEmpty();

        assertThat(String.join("\n", facts(file())) + "\n")
                .isEqualTo(CART_LINES.replace("quantity: int\n", "quantity: int\nshop.Cart$Line has weight: long\n")
                        + TILL_LINES);
    }

    @Test
    void anIncompatibleChangeIsNotWrittenToTheFile() throws IOException {
        var sources = source("shop/Cart.java", CART).add("shop/Till.java", TILL);
        compile(Compiler.JAVAC, sources, update());
        var before = Files.readString(file());

        assertThat(compile(
                        Compiler.JAVAC, source("shop/Till.java", TILL.replace("int coins", "short coins")), update()))
                .singleElement()
                .asString()
                .contains("[CASTY-0221] coins of Till changed from int to short");
        assertThat(file()).hasContent(before);
    }

    @Test
    void aRemovedFieldKeepsItsRecordedType() throws IOException {
        Files.writeString(file(), CART_LINES + "shop.Cart keeps owner: String\n");
        var dropped = CART.replace("@Durable", "@Durable @Dropped(\"owner\")");
        assertThat(compile(Compiler.JAVAC, source("shop/Cart.java", dropped), check()))
                .isEmpty();

        var other = CART.replace("record Line", "int owner; record Line");
        assertThat(compile(Compiler.JAVAC, source("shop/Cart.java", other), check()))
                .singleElement()
                .asString()
                .contains("owner of Cart changed from String to int");
    }

    @Test
    void theModulesFileIsFoundAndDoesNotApplyToTests() throws IOException {
        Files.createFile(file());
        var main = source("main/java/shop/Cart.java", CART);
        assertThat(compile(Compiler.JAVAC, main))
                .singleElement()
                .asString()
                .contains("[CASTY-0223] casty.schema does not list Cart yet");
        assertThat(compile(Compiler.JAVAC, main, "-Acasty.schema.update")).isEmpty();
        assertThat(facts(file())).hasSize(6);

        assertThat(compile(Compiler.JAVAC, source("test/java/shop/Till.java", TILL)))
                .isEmpty();
    }

    @Test
    void nothingIsCheckedWithoutAFile() {
        assertThat(compile(Compiler.JAVAC, source("main/java/shop/Cart.java", CART)))
                .isEmpty();
        assertThat(file()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void lineEndingsCommentsAndAByteOrderMarkArePreserved(String end) throws IOException {
        var text = "\uFEFF# Ours" + end + end + "# Never removed" + end + CART_LINES.replace("\n", end);
        Files.writeString(file(), text);
        assertThat(compile(Compiler.JAVAC, source("shop/Cart.java", CART), check()))
                .isEmpty();

        compile(Compiler.JAVAC, source("shop/Cart.java", CART).add("shop/Till.java", TILL), update());

        assertThat(Files.readString(file()))
                .isEqualTo("\uFEFF# Ours" + end + "# Never removed" + end + "# format: 2" + end
                        + (CART_LINES + TILL_LINES).replace("\n", end));
    }

    @Test
    void theLinesOfTwoBranchesAreMergedByKeepingBoth() throws IOException {
        // Each branch has widened a field, and one has done so twice.
        Files.writeString(file(), """
            shop.Till keeps coins: short
            shop.Till keeps coins: byte
            shop.Till keeps coins: int
            shop.Till keeps coins: short
            """ + TILL_LINES);
        assertThat(compile(Compiler.JAVAC, source("shop/Till.java", TILL), check()))
                .isEmpty();
    }

    @Test
    void addingTheClusterModuleOnlyAddsLines() throws IOException {
        var till = source("shop/Till.java", TILL);
        compile(Compiler.JAVAC, till, update());

        till.add("dev/casty/cluster/ClusterScope.java", CLUSTER);
        assertThat(compile(Compiler.JAVAC, till, update())).isEmpty();
        assertThat(facts(file())).contains("shop.Till answers shop.Till$Pay: int");
    }

    @Test
    void providedParametersAreNotInTheSchema() throws IOException {
        var clock = TILL.replace("int coins;", "int coins; Till(String place, @Provided java.time.Clock clock) {}");
        assertThat(compile(Compiler.JAVAC, source("shop/Till.java", clock), update()))
                .isEmpty();
        assertThat(facts(file())).contains("shop.Till needs (place: String)");
    }

    @Test
    void aMalformedLineIsReported() throws IOException {
        Files.writeString(file(), "shop.Till keeps coins\n");
        assertThat(compile(Compiler.JAVAC, source("shop/Till.java", TILL), check()))
                .singleElement()
                .asString()
                .contains("[CASTY-0224] line 1 of casty.schema is malformed: shop.Till keeps coins");
        Files.write(file(), new byte[] {'a', (byte) 0xff});
        assertThat(compile(Compiler.JAVAC, source("shop/Till.java", TILL), check()))
                .singleElement()
                .asString()
                .contains("[CASTY-0224] cannot read", "a UTF-8 text file");
    }

    @Test
    void inAClusterBothVersionsMustReadEachOthersData() throws IOException {
        Files.writeString(file(), """
            shop.Desk answers shop.Desk$Ask: int
            shop.Desk answers shop.Desk$Tell: byte[]
            shop.Desk needs (name: String, size: int)
            shop.Desk takes shop.Desk$Ask: shop.Desk$Ask
            shop.Desk takes shop.Desk$Tell: shop.Desk$Tell
            shop.Desk$Ask has reply: ReplyTo<int>
            shop.Desk$Tell has nothing
            """);
        var desk = source("shop/Desk.java", """
            package shop;
            import dev.casty.*;
            import dev.casty.annotation.*;
            import java.util.*;
            @Actor final class Desk {
                record Ask(ReplyTo<String> reply) {}
                record Tell() {}
                Desk(String name, Optional<Integer> floor) {}
                @On void ask(Ask order) {}
                @On int[] tell(Tell order) { return null; }
            }
            """);
        assertThat(compile(Compiler.JAVAC, desk, check())).isEmpty();

        desk.add("dev/casty/cluster/ClusterScope.java", CLUSTER);
        assertThat(compile(Compiler.JAVAC, desk, check()))
                .satisfiesExactly(
                        one -> assertThat(one).contains("the reply to Ask changed from int to void"),
                        one -> assertThat(one)
                                .contains(
                                        "no constructor of Desk supplies all arguments of the previous version: (name:"
                                                + " String"),
                        one -> assertThat(one)
                                .contains("the reply to Tell changed from byte[] to int[]", "cannot read int[]"),
                        one -> assertThat(one).contains("reply of Ask changed from ReplyTo<int>"));
    }
}
