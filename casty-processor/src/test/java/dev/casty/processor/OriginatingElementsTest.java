package dev.casty.processor;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.annotation.processing.Filer;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gradle's incremental compilation relies on the originating elements that an isolating processor declares. */
class OriginatingElementsTest {
    @TempDir
    Path temp;

    @Test
    void theProcessorsAreDeclaredIsolating() throws IOException {
        var declaration = "META-INF/gradle/incremental.annotation.processors";
        try (var resource = CastyProcessor.class.getClassLoader().getResourceAsStream(declaration)) {
            assertThat(resource).isNotNull();
            assertThat(new String(resource.readAllBytes(), StandardCharsets.UTF_8).strip())
                    .isEqualTo(CastyProcessor.class.getName() + ",isolating\n" + IndexProcessor.class.getName()
                            + ",isolating");
        }
    }

    @Test
    void eachGeneratedFileHasOneOriginatingElement() {
        var sources = new Sources(temp).add("p/Cart.java", """
            package p;
            import dev.casty.annotation.*;
            @Actor final class Cart {
                record Add() {}
                @On void add(Add add) {}
                @Actor static final class Item { @On void add(Add add) {} }
            }
            @Union(Cart.class) interface Carts {}
            """);
        var origins = new TreeMap<String, List<String>>();
        Compiler.JAVAC.compile(
                sources.files(),
                temp.resolve("out"),
                Compiler.libraries(),
                List.of(new Recording(origins)),
                List.of("-Xlint:none"));
        assertThat(origins)
                .isEqualTo(Map.ofEntries(
                        entry("p.CartRef", List.of("p.Cart")),
                        entry("p.CartContext", List.of("p.Cart")),
                        entry("p.CartDispatch", List.of("p.Cart")),
                        entry("META-INF/casty/p.Cart.schema", List.of("p.Cart")),
                        entry("META-INF/casty/actors/p.Cart", List.of("p.Cart")),
                        entry("META-INF/native-image/dev.casty/p.CartDispatch/reflect-config.json", List.of("p.Cart")),
                        entry("p.Cart_ItemRef", List.of("p.Cart.Item")),
                        entry("p.Cart_ItemContext", List.of("p.Cart.Item")),
                        entry("p.Cart_ItemDispatch", List.of("p.Cart.Item")),
                        entry("META-INF/casty/p.Cart$Item.schema", List.of("p.Cart.Item")),
                        entry("META-INF/casty/actors/p.Cart$Item", List.of("p.Cart.Item")),
                        entry(
                                "META-INF/native-image/dev.casty/p.Cart_ItemDispatch/reflect-config.json",
                                List.of("p.Cart.Item")),
                        entry("p.CartsRef", List.of("p.Carts"))));
    }

    /** Runs the processor with a filer that records the originating elements of each file. */
    private static final class Recording extends DelegatingProcessor {
        private final Map<String, List<String>> origins;

        Recording(Map<String, List<String>> origins) {
            super(new CastyProcessor());
            this.origins = origins;
        }

        @Override
        protected ProcessingEnvironment wrap(ProcessingEnvironment environment) {
            var filer = (Filer) Proxy.newProxyInstance(
                    Filer.class.getClassLoader(), new Class<?>[] {Filer.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("getResource")) {
                            return call(method, environment.getFiler(), arguments);
                        }
                        var elements = new ArrayList<String>();
                        int last = arguments.length - 1;
                        for (var each : (Element[]) arguments[last]) {
                            elements.add(each.toString());
                        }
                        origins.put(arguments[last - 1].toString(), elements);
                        return call(method, environment.getFiler(), arguments);
                    });
            return (ProcessingEnvironment) Proxy.newProxyInstance(
                    Filer.class.getClassLoader(),
                    new Class<?>[] {ProcessingEnvironment.class},
                    (proxy, method, arguments) ->
                            method.getName().equals("getFiler") ? filer : call(method, environment, arguments));
        }

        private static Object call(java.lang.reflect.Method method, Object target, Object[] arguments)
                throws Throwable {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }
    }
}
