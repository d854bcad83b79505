package dev.casty.processor.errors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.processor.errors.UserCode.CompilerMessage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Code that the actor can use but generated code can't gets one diagnostic, and no errors in generated files. */
class InaccessibleCodeTest {
    @TempDir
    Path folder;

    private List<String> codes(String... files) {
        return new UserCode(List.of(files))
                .javac(folder).stream().map(CompilerMessage::code).toList();
    }

    @Test
    void aPackagePrivateMemberOfAnotherPackagesProtocol() {
        assertThat(codes("""
            package protocol;
            public sealed interface Frame permits Heartbeat {}
            record Heartbeat() implements Frame {}
            """, """
            package server;
            import dev.casty.annotation.*;
            @Actor
            final class Link {
                @On void frame(protocol.Frame frame) {}
            }
            """)).containsExactly("CASTY-0509");
    }

    @Test
    void aProtectedReplyOfASuperclass() {
        assertThat(codes("""
            package library;
            public class Base {
                public record Get() {}
                protected record Detail() {}
            }
            """, """
            package app;
            import dev.casty.annotation.*;
            @Actor
            final class Sub extends library.Base {
                @On java.util.List<Detail> get(Get get) { return java.util.List.of(); }
            }
            """)).containsExactly("CASTY-0509");
    }

    @Test
    void aFieldThatIsInheritedThroughAnotherPackageOrHiddenByAStaticField() {
        assertThat(codes("""
            package app;
            public class Root {
                long cutOff;
                public long hidden;
            }
            """, """
            package library;
            public class Base extends app.Root {}
            """, """
            package app;
            import dev.casty.annotation.*;
            @Actor @Durable
            final class Sub extends library.Base {
                static long hidden;
                record Go() {}
                @On void go(Go go) {}
            }
            """)).containsExactly("CASTY-0202", "CASTY-0202");
    }

    @Test
    void anActorInACompactSourceFile() {
        assertThat(codes("""
            import dev.casty.annotation.*;
            /* The file is named after
            class Script */
            record Greet() {}
            @Actor static class Greeter {
                @On void greet(Greet greet) {}
            }
            void main() {}
            """)).containsExactly("CASTY-0405");
    }

    @Test
    void anActorWithOperationsInACompactSourceFile() {
        assertThat(codes("""
            import dev.casty.annotation.*;
            /* The file is named after
            class Script */
            @Actor(methods = true) @Durable @Keyed("cart") static class Cart {
                Cart(String owner) {}
                @On void add(String article) {}
                @On int size() { return 0; }
            }
            void main() {}
            """)).containsExactly("CASTY-0405");
    }

    @Test
    void aPrivateActorWithOperations() {
        assertThat(codes("""
            import dev.casty.annotation.*;
            class Shop {
                @Actor(methods = true) private static class Cart {
                    @On void add(String article) {}
                }
            }
            """)).containsExactly("CASTY-0405");
    }
}
