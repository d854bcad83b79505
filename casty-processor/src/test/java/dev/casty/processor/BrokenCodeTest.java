package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For code that the compiler itself rejects, the processor must neither crash nor add errors. */
@Slow
class BrokenCodeTest {
    private static final String IMPORTS = "package p; import dev.casty.*; import dev.casty.annotation.*;\n";

    @TempDir
    Path temp;

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anUnknownMessageIsOneErrorEvenIfRefAndContextAreUsed(Compiler compiler) {
        expect(compiler, List.of("Wrk"), """
            @Actor final class Cart {
                record Work(CartRef ref) {}
                CartRef me;
                Cart(CartRef other) {}
                @On void work(Wrk message, CartContext ctx) {}
                @On CartRef other(Work message, CartContext ctx) { return me; }
            }
            """);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anUnknownGenericClassIsOneError(Compiler compiler) {
        expect(compiler, List.of("Aa", "Bb"), """
            @Actor final class Cart {
                record Work() {}
                @On Aa<String> work(Work message, CartContext ctx) { return null; }
                @On void stage(Bb<String> message) {}
            }
            """);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void unknownTypesInAllPlacesAreOneErrorEach(Compiler compiler) {
        expect(compiler, List.of("Aa", "Bb", "Cc", "Dd", "Ee", "Ff", "Gg", "Hh"), """
            @Actor final class Cart extends Aa implements Bb {
                record Work(Cc part) {}
                Dd field;
                Cart(Ee other, CartRef ref) {}
                @On Ff work(Work message, CartContext ctx) { return null; }
                @On void stage(java.util.List<Gg> message) {}
                @OnStart void start(Hh hook, CartContext ctx) {}
            }
            """);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anUnknownMemberOfTheProtocolIsOneError(Compiler compiler) {
        expect(compiler, List.of("Missing"), """
            @Actor({Cart.Work.class, Missing.class}) final class Cart {
                record Work(CartRef ref) {}
                @On void work(Work message, CartContext ctx) {}
            }
            """);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anUnknownPermittedTypeIsOneError(Compiler compiler) {
        expect(compiler, List.of("Missing"), """
            @Actor(Cart.Message.class) final class Cart {
                sealed interface Message permits Work, Missing {}
                record Work(CartRef ref) implements Message {}
                @On void work(Work message, CartContext ctx) {}
            }
            """);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anUnknownMemberOfAUnionIsOneError(Compiler compiler) {
        expect(compiler, List.of("Missing"), """
            @Actor final class Cart {
                record Work(BothRef ref) {}
                @On void work(Work message, CartContext ctx) {}
            }
            @Union({Cart.class, Missing.class}) interface Both {}
            """);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void aMisspelledActorAnnotationCausesNoProcessorErrors(Compiler compiler) {
        expect(compiler, List.of("Actr"), """
            @Actr final class Cart {
                record Work() {}
                @On void work(Work message) {}
            }
            """);
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void onlyTheCompilerReportsValuesOfTheWrongType(Compiler compiler) {
        for (var wrong : List.of(
                "@Actor @Supervised(within = text(1))",
                "@Actor @Supervised(within = 5)",
                "@Actor @Supervised(strategy = SupervisionStrategy.NONE)",
                "@Actor @Supervised(backoff = @Backoff(initial = \"1s\"))",
                "@Actor @Supervised(maxRestarts = \"3\")",
                "@Actor @Durable(exclude = NOTHING)",
                "@Actor(5)",
                "@Actor(unknown = 5)",
                "@Actor @Union")) {
            var result = compile(compiler, wrong + """
                 final class Cart {
                    record Work() {}
                    @On void work(Work message) {}
                }
                """);
            assertThat(result.crash()).as(wrong).isEmpty();
            assertThat(result.errors())
                    .as(wrong)
                    .isNotEmpty()
                    .noneMatch(each -> each.contains("CASTY"))
                    .noneMatch(each -> each.contains("CartRef"));
        }
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void circularInheritanceDoesNotHang(Compiler compiler) {
        var result = compile(compiler, """
            @Actor(Cart.Message.class) final class Cart extends Base {
                sealed interface Message extends Message2 permits Message2 {}
                non-sealed interface Message2 extends Message {}
                @On void work(Message message, CartContext ctx) {}
            }
            class Base extends Other {}
            class Other extends Base {}
            """);
        assertThat(result.crash()).isEmpty();
        assertThat(result.errors())
                .anyMatch(each -> each.toLowerCase(Locale.ROOT).contains("cycl"));
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void syntaxErrorsAreShown(Compiler compiler) {
        var result = compile(compiler, """
            @Actor final class Cart {
                record Work(CartRef ref) {}
                @On void work(Work message, CartContext ctx) { int x = ; }
                @On private void broken(Work message) {}
            """);
        assertThat(result.crash()).isEmpty();
        assertThat(result.errors()).isNotEmpty().noneMatch(each -> each.contains("cannot find symbol"));
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void aMistakeInOneActorLeavesTheOthersWithoutErrors(Compiler compiler) {
        var result = compile(compiler, """
            @Actor final class Bad {
                record Work(GoodRef ref, BadRef self) {}
                @On private void work(Work message, BadContext ctx) {}
            }
            @Actor final class Good {
                record Work(GoodRef ref, BadRef bad) {}
                @On BadRef work(Work message, GoodContext ctx) { return message.bad(); }
            }
            """);
        assertThat(result.errors()).singleElement().asString().contains("CASTY-0102");
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anInvalidActorAndAnUnknownTypeAreOneErrorEach(Compiler compiler) {
        var result = compile(compiler, """
            @Actor final class Bad {
                record Work(GoodRef ref, BadRef self) {}
                @On private void work(Work message, BadContext ctx) {}
            }
            @Actor final class Good {
                record Work(GoodRef ref, BadRef bad) {}
                @On Missing work(Work message, GoodContext ctx) { return null; }
            }
            """);
        assertThat(result.errors()).hasSize(2);
        assertThat(result.errors()).anyMatch(each -> each.contains("CASTY-0102"));
        assertThat(result.errors()).anyMatch(each -> each.contains("Missing"));
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void anInvalidActorClassIsOneErrorEvenIfItsRefIsUsed(Compiler compiler) {
        for (var head : List.of(
                "abstract class Cart",
                "interface Cart",
                "enum Cart",
                "class Cart<T>",
                "record Cart()",
                "@interface Cart")) {
            var result = compile(compiler, "@Actor " + head + " {} class User { CartRef ref; CartContext context; }");
            assertThat(result.crash()).isEmpty();
            assertThat(result.errors()).as(head).singleElement().asString().contains("CASTY-04");
        }
    }

    /** Expects exactly one error for each of these words. */
    private void expect(Compiler compiler, List<String> words, String text) {
        var result = compile(compiler, text);
        assertThat(result.crash()).isEmpty();
        assertThat(result.errors()).noneMatch(each -> each.contains("CASTY"));
        assertThat(result.errors()).hasSize(words.size());
        for (var word : words) {
            assertThat(result.errors()).anyMatch(each -> each.contains(word));
        }
    }

    private Compiled compile(Compiler compiler, String text) {
        var sources = new Sources(temp).add("p/Cart.java", IMPORTS + text);
        return compiler.compile(sources.files(), temp.resolve("out"), Compiler.libraries());
    }

    @ParameterizedTest
    @MethodSource("dev.casty.processor.Compiler#tried")
    void aGeneratedTypeMayBeInTheBoundOfAConstructorsTypeParameter(Compiler compiler) {
        var result = compile(compiler, """
            @Actor
            final class Cart {
                record Work() {}
                <T extends Comparable<CartRef>> Cart(T first) {}
                @On void work(Work message) {}
            }
            """);

        assertThat(result.crash()).isEmpty();
        assertThat(result.errors()).isEmpty();
    }
}
