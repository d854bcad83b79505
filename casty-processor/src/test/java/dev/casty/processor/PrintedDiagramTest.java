package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic.Kind;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the diagram that {@code -Acasty.print=diagram} prints. */
class PrintedDiagramTest {
    @TempDir
    Path temp;

    private List<String> diagram(Compiler compiler, Sources sources) {
        var processors = List.of(new CastyProcessor(), new IndexProcessor());
        return compiler
                .compile(
                        sources.files(),
                        temp.resolve("out"),
                        Compiler.libraries(),
                        processors,
                        List.of("-Acasty.print=diagram"))
                .diagnostics()
                .stream()
                .filter(each -> each.getKind() == Kind.NOTE && each.getSource() == null)
                .flatMap(each -> each.getMessage(Locale.ROOT).lines())
                .map(String::strip) // javac indents them
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void theDiagramShowsProtocolsBehaviorsAndReferences(Compiler compiler) {
        var sources = new Sources(temp)
                .add("p/Cart.java", """
                    package p;
                    import dev.casty.*;
                    import dev.casty.annotation.*;
                    import java.util.*;
                    @Actor final class Cart {
                        record Add(String article) {}
                        record GetAll() {}
                        Cart(ObserverRef observer, Optional<Recipient<Till.Pay>> till) {}
                        @On void add(Add add) {}
                        @On List<String> all(GetAll question) { return List.of(); }
                        final class Closed implements Behavior {
                            @On List<String> all(GetAll question) { return List.of(); }
                        }
                        @Actor static final class Visitor {
                            record Welcome(CartRef cart) {}
                            @On void welcome(Welcome welcome) {}
                        }
                    }
                    """)
                .add("p/Till.java", """
                    package p;
                    import dev.casty.annotation.*;
                    @Actor final class Till {
                        record Pay(int amount) {}
                        @On int pay(Pay pay) { return 0; }
                    }
                    """)
                .add("p/Observer.java", """
                    package p;
                    import dev.casty.annotation.*;
                    @Union(Cart.Visitor.class) interface Observer {}
                    """);
        assertThat(diagram(compiler, sources)).containsExactly("""
            classDiagram
            direction LR
            class Cart {
            Add()
            GetAll() List~String~
            }
            class Cart_Closed["Cart.Closed"] {
            GetAll() List~String~
            }
            Cart .. Cart_Closed : may become
            Cart --> Observer
            Cart --> Till
            class Cart_Visitor["Cart.Visitor"] {
            Welcome()
            }
            Cart_Visitor --> Cart
            class Till {
            Pay() int
            }
            class Observer {
            <<union>>
            }
            Observer --> Cart_Visitor\
            """.split("\n"));
    }
}
