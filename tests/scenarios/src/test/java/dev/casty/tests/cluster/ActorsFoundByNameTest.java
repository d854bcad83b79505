package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.codec.CodecException;
import dev.casty.depth.Slow;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actor classes are found by name, as peers and journals need, however the application was compiled and packaged. */
@Slow
class ActorsFoundByNameTest {
    private static final String ACTOR = """
        package shop;
        import dev.casty.annotation.*;
        @Actor
        public final class %s {
            @On
            void order(String order) {}
        }
        """;

    @TempDir
    private static Path compiled;

    @TempDir
    private Path folder;

    private Path classes;

    @BeforeAll
    static void compileActors() throws IOException {
        compile(compiled, Map.of("shop/Cart.java", ACTOR.formatted("Cart"), "shop/Till.java", ACTOR.formatted("Till")));
    }

    /** Each test modifies its own copy of the classes. */
    @BeforeEach
    void copyClasses() throws IOException {
        classes = folder.resolve("classes");
        try (var files = Files.walk(compiled)) {
            for (var each : files.toList()) {
                Files.copy(each, classes.resolve(compiled.relativize(each).toString()));
            }
        }
    }

    private static void compile(Path out, Map<String, String> sources) throws IOException {
        var compiled = Compiled.withCasty(out, sources);
        assertThat(compiled.succeeded()).as(compiled.output()).isTrue();
    }

    /** Runs the action with the type index that a node of this application would load. */
    private static void with(Path program, Consumer<TypeIndex> action) throws IOException {
        try (var loader = new ApplicationLoader(program)) {
            loader.run(() -> action.accept(TypeIndex.load()));
        }
    }

    @Test
    void recompilingOneFileKeepsTheOtherActors() throws IOException {
        compile(classes, Map.of("shop/Till.java", ACTOR.formatted("Till")));

        with(classes, types -> {
            assertThat(types.all()).containsKeys("shop.Cart", "shop.Till");
            assertThat(types.require("shop.Cart").name()).isEqualTo("Cart");
        });
    }

    @Test
    void modulesCanBeMergedIntoOneJar() throws IOException {
        var more = Files.createDirectory(folder.resolve("more"));
        compile(more, Map.of("desk/Desk.java", ACTOR.formatted("Desk").replace("shop", "desk")));
        var jar = folder.resolve("all.jar");
        zip(jar, true, classes, more);

        with(jar, types -> assertThat(types.all()).containsKeys("shop.Cart", "shop.Till", "desk.Desk"));
    }

    /** Some jar shrinkers omit directory entries. */
    @Test
    void aJarNeedsNoDirectoryEntries() throws IOException {
        var jar = folder.resolve("small.jar");
        zip(jar, false, classes);

        with(jar, types -> assertThat(types.require("shop.Cart").name()).isEqualTo("Cart"));
    }

    private static void zip(Path jar, boolean withFolders, Path... roots) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (var root : roots) {
                try (var files = Files.walk(root)) {
                    for (var each : files.sorted().toList()) {
                        var name = root.relativize(each).toString().replace('\\', '/');
                        if (Files.isRegularFile(each)) {
                            out.putNextEntry(new ZipEntry(name));
                            Files.copy(each, out);
                        } else if (withFolders && root == roots[0] && !name.isEmpty()) {
                            out.putNextEntry(new ZipEntry(name + "/"));
                        }
                    }
                }
            }
        }
    }

    @Test
    void aRemovedActorClassDoesNotHideOthers() throws IOException {
        Files.delete(classes.resolve("shop/Till.class"));
        Files.delete(classes.resolve("shop/TillDispatch.class"));

        with(classes, types -> {
            assertThat(types.require("shop.Cart").name()).isEqualTo("Cart");
            assertThatThrownBy(() -> types.require("shop.Till"))
                    .isInstanceOf(CodecException.class)
                    .hasMessage("the actor class shop.Till is on the class path, but its generated class"
                            + " shop.TillDispatch is not: compile it again");
        });
    }

    /** For example, to migrate state that the older version has stored. */
    @Test
    void aProgramMayHaveAnOlderVersionOfAnActor() throws IOException {
        var old = ACTOR.formatted("OldCart").replace("@Actor", """
            @Actor
            @StableName("shop.Cart")
            @SuppressWarnings("CASTY-0209")\
            """);
        compile(classes, Map.of("shop/OldCart.java", old));

        with(classes, types -> {
            types.requireUniqueNames();
            assertThat(types.require("shop.Cart").name()).isEqualTo("Cart");
        });
    }

    @Test
    void aMissingClassIsReportedWithAdviceToDeployIt() throws IOException {
        with(classes, types -> {
            assertThatThrownBy(() -> types.require("shop.Desk"))
                    .hasMessageStartingWith("there is no actor class shop.Desk on this node: deploy the application");
            assertThatThrownBy(() -> types.require("../../shop/Cart"))
                    .hasMessageStartingWith("there is no actor class ../../shop/Cart on this node: ");
        });
    }

    @Test
    void aClassThatIsPresentButNotIndexedIsReportedAsSuch() throws IOException {
        Files.delete(classes.resolve("META-INF/casty/actors/shop.Cart"));
        compile(classes, Map.of("shop/Plain.java", "package shop; final class Plain {}"));

        with(classes, types -> {
            assertThatThrownBy(() -> types.require("shop.Cart"))
                    .hasMessageStartingWith("the class shop.Cart is on the class path, but not listed as an actor: keep"
                            + " the files in META-INF/casty/actors/ when packaging its jar");
            assertThatThrownBy(() -> types.require("shop.Plain"))
                    .hasMessageStartingWith("the class shop.Plain is on the class path, but not listed as an actor:"
                            + " compile it as an @Actor, with casty-processor");
        });
    }
}
