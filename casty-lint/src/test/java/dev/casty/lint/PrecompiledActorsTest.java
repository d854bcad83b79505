package dev.casty.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.lint.Code.CompilerMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The callers of an actor are also checked if only its class files are available. */
class PrecompiledActorsTest {
    private static final String ACTORS = """
        import dev.casty.annotation.*;

        final class Shop {
            sealed interface Command {}

            record Add() implements Command {}

            @Actor
            static final class Plain {
                @On
                void add(Add add) {}
            }

            @Actor
            @Durable
            static final class Stored {
                @On
                void add(Add add) {}
            }
        }
        """;

    private static final String CALLER = """
        final class Caller {
            void call(Shop_PlainRef plain) {
                plain.as(Shop.Command.class);
                plain.as(String.class);
                Shop_StoredRef.spec().durable(true);
                Shop_PlainRef.spec().durable(true);
            }
        }
        """;

    @Test
    void classFilesShowWhatAnActorAcceptsAndWhetherItIsDurable(@TempDir Path folder) throws IOException {
        assertThat(new Code(List.of(ACTORS)).compile(folder)).isEmpty();
        deleteSources(folder);

        assertThat(new Code(List.of(CALLER)).compile(folder))
                .extracting(CompilerMessage::text)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("[CASTY-0618]").contains("every String"),
                        second -> assertThat(second).startsWith("[CASTY-0619]").contains("Plain is not @Durable"));
    }

    @Test
    void classFilesShowTheOperationsOfAnActor(@TempDir Path folder) throws IOException {
        var actor = """
            import dev.casty.annotation.*;

            @Actor(methods = true)
            final class Cart {
                @On
                void add(java.util.List<String> articles) {}
            }
            """;
        var caller = """
            import dev.casty.annotation.*;
            import java.util.*;

            @Actor
            final class Caller {
                record Go(CartRef cart) {}

                final List<String> articles = new ArrayList<>();

                @On
                void go(Go go) {
                    var cart = go.cart();
                    articles.add("tea");
                    cart.add(articles);
                    cart.send().add(articles);
                    cart.send(new CartOp.Add(articles));
                }
            }
            """;
        assertThat(new Code(List.of(actor)).compile(folder)).isEmpty();
        deleteSources(folder);

        assertThat(new Code(List.of(caller)).compile(folder))
                .extracting(CompilerMessage::text)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("[CASTY-0608] articles is shared with Cart.add"),
                        second -> assertThat(second).startsWith("[CASTY-0608] articles is shared with the receiver"));
    }

    private static void deleteSources(Path folder) throws IOException {
        try (var sources = Files.newDirectoryStream(folder, "*.java")) {
            for (var each : sources) {
                Files.delete(each);
            }
        }
    }
}
