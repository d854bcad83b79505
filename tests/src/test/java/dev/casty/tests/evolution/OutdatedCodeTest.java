package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.GeneratedCode;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.Released;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Code that another version of Casty has generated never runs. */
class OutdatedCodeTest {
    private static final String SHOP = """
        package shop;

        import dev.casty.annotation.*;
        import java.util.function.Supplier;

        @Actor @Durable @Keyed("till") @Emits(Till.Sold.class) @EventLog final class Till {
            record Sold() {}
            Till(String id) {}
            @On void sell(String article, TillContext ctx) { ctx.emit(new Sold()); }
        }

        @Actor final class Printer { @On void print(Integer copies) {} }

        @Saga @Keyed("refund") abstract class Refund {
            Refund(String id) {}
            @Start void begin(String article) {}
            @Step void pay() {}
        }

        @Union({Till.class, Printer.class}) interface Counter {}

        @Projection(value = "sales", of = Till.class) final class Sales { @On void count(Till.Sold sold) {} }

        public final class Shop {
            public static final Supplier<?> ACTOR = () -> PrinterRef.spec();
            public static final Supplier<?> UNION = () -> CounterRef.of(null, null);
            public static final Supplier<?> PROJECTOR = () -> new SalesProjector(new Sales());
        }
        """;

    private static final String DISPATCH = """
        package shop;

        import dev.casty.ActorRef;
        import dev.casty.spi.*;

        final class CartDispatch extends ActorType<Object, ActorRef> {
            static final CartDispatch TYPE = new CartDispatch();
            CartDispatch() { super(%s); }
            public String name() { return "Cart"; }
            public Class<Object> actorClass() { return Object.class; }
            public MessageSet messages() { return null; }
            public Handlers<Object> handlers() { return null; }
            public ActorRef ref(Target target) { return null; }
            public GeneratedContext<ActorRef> context(ActorCell cell) { return null; }
        }
        """;

    @TempDir
    Path classes;

    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(strings = {"", "" + (GeneratedCode.VERSION + 1)})
    void anActorOfAnotherVersionFailsEveryStartBeforeTheJournalIsOpened(String version) throws IOException {
        compileCart(version);
        list("shop.Cart", "shop.CartDispatch " + version);

        try (var loader = new ApplicationLoader(classes)) {
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> loader.run(this::startAndStop))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("recompile shop.CartDispatch from");
            }
            assertThatThrownBy(() -> loader.as(TypeIndex::load)).hasMessageContaining("recompile shop.CartDispatch");
        }
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void theListingsThatAnIncrementalBuildHasLeftBehindAreHarmless() throws IOException {
        compileCart(String.valueOf(GeneratedCode.VERSION));
        list("shop.FormerName", "shop.CartDispatch");
        list("shop.Deleted", "shop.DeletedDispatch");

        try (var loader = new ApplicationLoader(classes)) {
            loader.run(this::startAndStop);
        }
        assertThat(data).isNotEmptyDirectory();
    }

    @Test
    void allCodeThatThePreviousReleaseGeneratesIsRefused() throws Exception {
        compileWithPreviousRelease();

        try (var loader = new ApplicationLoader(classes)) {
            assertRefused(loader, "ACTOR", "shop.PrinterDispatch");
            assertRefused(loader, "UNION", "shop.CounterRef");
            assertRefused(loader, "PROJECTOR", "shop.SalesProjector");
            assertThatThrownBy(() -> loader.run(this::startAndStop))
                    .hasMessageContaining("recompile shop.PrinterDispatch, shop.RefundDispatch, shop.TillDispatch");
        }
        assertThat(data).isEmptyDirectory();
    }

    private static void assertRefused(ClassLoader loader, String use, String generated) throws Exception {
        var action = (Supplier<?>) loader.loadClass("shop.Shop").getField(use).get(null);

        assertThatThrownBy(action::get).hasMessageContaining("recompile " + generated + " from");
    }

    private void startAndStop() {
        ActorSystem.builder().journal(FileJournal.at(data)).build().close();
    }

    private void compileCart(String version) throws IOException {
        Compiled.of(classes, Map.of("shop/CartDispatch.java", DISPATCH.formatted(version)), "-proc:none")
                .requireSuccess();
    }

    private void list(String stableName, String listing) throws IOException {
        var listings = Files.createDirectories(classes.resolve("META-INF/casty/actors"));
        Files.writeString(listings.resolve(stableName), listing);
    }

    /** A compiler in this JVM would load today's processor from the class path. */
    private void compileWithPreviousRelease() throws Exception {
        var release = Released.classPath("runtime", "processor", "annotations");
        var source = Files.writeString(classes.resolve("Shop.java"), SHOP);
        var javac = Path.of(System.getProperty("java.home"), "bin", "javac").toString();
        var compiler = new ProcessBuilder(
                        javac, "-cp", release, "-processorpath", release, "-d", classes.toString(), source.toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(compiler.waitFor()).as(output).isZero();
    }
}
