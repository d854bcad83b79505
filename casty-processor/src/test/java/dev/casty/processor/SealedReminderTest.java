package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which reminders with a sealed message type compile. */
class SealedReminderTest {
    private static final String REMIND = "ctx.remind(\"next\", java.time.Duration.ZERO, message);";

    @TempDir
    Path temp;

    private List<String> problems(String components, String body) {
        var sources = new Sources(temp.resolve("src")).add("p/Order.java", """
            package p;
            import dev.casty.annotation.*;
            @Actor @Durable final class Order {
                sealed interface Message<T> {}
                record Ship() implements Message<String> {}
                record Print(%s) implements Message<Integer> {}
                @On void on(Message<?> message, OrderContext ctx) { %s }
            }
            """.formatted(components, body));
        return Compiler.JAVAC
                .compile(sources.files(), temp.resolve("out"), Compiler.libraries())
                .problems();
    }

    @Test
    void aSealedTypeOfSerializableMessagesNeedsNoExceptionHandling() {
        assertThat(problems("int copies", REMIND + "/* catch (MessageHasNoCodecException e) */"))
                .isEmpty();
    }

    @Test
    void oneUnserializableMessageMakesTheCallDeclareAnException() {
        assertThat(problems("Runnable printer", REMIND))
                .singleElement()
                .asString()
                .contains("unreported exception dev.casty.MessageHasNoCodecException");
    }

    @Test
    void anActorThatCatchesTheExceptionCompiles() {
        assertThat(problems("int copies", "try {" + REMIND + "} catch (dev.casty.MessageHasNoCodecException e) {}"))
                .isEmpty();
    }
}
