package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import javax.annotation.processing.Processor;
import lombok.Lombok;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lombok modifies classes in place, and may run before or after Casty's processor. */
@Slow
class LombokTest {
    @TempDir
    Path temp;

    private Compiled compile(boolean isFirst, String source) throws Exception {
        var processors = new ArrayList<Processor>(List.of(new CastyProcessor(), new IndexProcessor()));
        ServiceLoader.load(Processor.class).stream()
                .filter(each -> each.type().getName().startsWith("lombok."))
                .forEach(each -> processors.add(isFirst ? 0 : processors.size(), each.get()));
        assertThat(processors).hasSizeGreaterThan(2);
        var libraries = new ArrayList<>(Compiler.libraries());
        libraries.add(Path.of(
                Lombok.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
        return Compiler.JAVAC.compile(
                new Sources(temp).add("p/Cart.java", source).files(),
                temp.resolve("out"),
                libraries,
                processors,
                List.of("-Xlint:none"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lombokMayGenerateAnActorsConstructor(boolean isFirst) throws Exception {
        var compiled = compile(isFirst, """
            package p;
            import dev.casty.ActorSpec;
            import dev.casty.annotation.*;
            import lombok.RequiredArgsConstructor;
            @Actor
            @RequiredArgsConstructor
            final class Cart {
                private final String customer;
                @On String add(String sku) { return customer; }
                static ActorSpec<?> example() { return CartRef.spec("Ada"); }
            }
            """);

        assertThat(compiled.errors()).isEmpty();
        assertThat(compiled.generated()).containsKey("META-INF/casty/p.Cart.schema");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lombokMayGenerateABehaviorsConstructor(boolean isFirst) throws Exception {
        var compiled = compile(isFirst, """
            package p;
            import dev.casty.Behavior;
            import dev.casty.annotation.*;
            import lombok.AllArgsConstructor;
            @Actor
            @Durable
            final class Cart {
                int items;
                @On void add(String sku, CartContext ctx) { ctx.become(new Paid(sku)); }
                @AllArgsConstructor
                static final class Paid implements Behavior {
                    String by;
                    @On void add(String sku) { by = sku; }
                }
            }
            """);

        assertThat(compiled.errors()).isEmpty();
    }

    /** The processor must report the field, instead of the compiler reporting an error in generated code. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fieldsThatLombokMakesPrivateAreReported(boolean isFirst) throws Exception {
        var compiled = compile(isFirst, """
            package p;
            import dev.casty.annotation.*;
            import lombok.AccessLevel;
            import lombok.experimental.FieldDefaults;
            @Actor
            @Durable
            @FieldDefaults(level = AccessLevel.PRIVATE)
            final class Cart {
                int items;
                @On void add(String sku) { items++; }
            }
            """);

        assertThat(compiled.errors()).singleElement(STRING).contains("[CASTY-02", "private");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lombokMayGenerateMethodsForAnnotatedComponentsAndFields(boolean isFirst) throws Exception {
        var compiled = compile(isFirst, """
            package p;
            import dev.casty.annotation.*;
            import lombok.*;
            @Actor
            @Durable
            @AllArgsConstructor
            final class Cart {
                @Builder @With record Pay(@Sensitive @NonNull String card, @StableName("sum") @Required long cents) {}
                @Setter @StableName("count") int items;
                @On void pay(Pay pay) {}
            }
            """);

        assertThat(compiled.errors()).isEmpty();
    }
}
