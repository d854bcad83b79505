package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the schema file against the nested messages of an actor that was renamed from {@code Cart}. */
class RenamedActorSchemaTest {
    private static final String BASKET = """
        package shop;
        import dev.casty.annotation.*;
        @Actor @Durable @StableName("shop.Cart") final class Basket {
            record Expire(long version) {}
            @On void expire(Expire due) {}
        }
        """;

    @TempDir
    Path temp;

    private Sources sources;

    @BeforeEach
    void writeTheSchemaOfTheOldVersion() throws IOException {
        sources = new Sources(temp.resolve("src"));
        Files.writeString(temp.resolve("casty.schema"), """
            shop.Cart keeps nothing
            shop.Cart needs ()
            shop.Cart takes shop.Cart$Expire: shop.Cart$Expire
            shop.Cart$Expire has version: long
            shop.Cart:defaults version 3
            """);
    }

    @Test
    void nestedMessagesFollowTheirActor() {
        assertThat(update(BASKET)).isEmpty();
        assertThat(temp.resolve("casty.schema"))
                .content()
                .contains("takes shop.Cart$Expire", "takes shop.Basket$Expire");
    }

    @Test
    void theirComponentsAreStillCompared() {
        assertThat(update(BASKET.replace("long version", "java.time.Instant version")))
                .singleElement()
                .asString()
                .contains("[CASTY-0221] version");
    }

    @Test
    void aMessageThatIsRenamedTooNeedsItsOwnStableName() {
        assertThat(update(BASKET.replace("Expire", "Lapse")))
                .singleElement()
                .asString()
                .contains("[CASTY-0222]");
    }

    @Test
    void inAClusterTheMessagesMustKeepTheirStableNames() {
        sources.add(
                "dev/casty/cluster/ClusterScope.java", "package dev.casty.cluster; public interface ClusterScope {}");

        assertThat(update(BASKET))
                .singleElement()
                .asString()
                .contains("[CASTY-0222]", "@StableName(\"shop.Cart$Expire\")");
    }

    private List<String> update(String basket) {
        return Compiler.JAVAC
                .compile(
                        sources.add("shop/Basket.java", basket).files(),
                        temp.resolve("out"),
                        Compiler.libraries(),
                        List.of(new CastyProcessor(), new IndexProcessor()),
                        List.of("-Acasty.schema=" + temp.resolve("casty.schema"), "-Acasty.schema.update=true"))
                .errors();
    }
}
