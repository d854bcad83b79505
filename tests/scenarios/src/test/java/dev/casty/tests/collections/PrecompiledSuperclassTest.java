package dev.casty.tests.collections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processor can't read the constructor of a superclass from a library. */
@Slow
public class PrecompiledSuperclassTest {
    private static final String ACTOR = """
        import dev.casty.annotation.*;
        import dev.casty.tests.collections.*;

        @Actor(refusals = Shelf.Refusal.class) @Durable
        public final class Heir extends PrecompiledSuperclassTest.Library {
            record Run(java.util.function.Function<Shelf, Object> handler) {}

            @On Object run(Run run) { return run.handler().apply(this); }

            public static Client spawn(dev.casty.ActorSystem system, String name) {
                var ref = system.actor(name, HeirRef.spec());
                return handler -> ref.ask(new Run(handler));
            }
        }
        """;

    /** Writes one list through an alias, and starts another as a constant that it copies before a change. */
    public static class Library implements Shelf {
        static List<String> defaultTags = new ArrayList<>(List.of("new"));

        public List<String> entries = new ArrayList<>();
        public List<String> tags = defaultTags;
        final transient Consumer<String> log = entries::add;

        @Override
        public Object field(int number) {
            return number == 0 ? entries : tags;
        }

        @Override
        public void copy(int number) {
            tags = new ArrayList<>(tags);
        }
    }

    private static String add(Shelf shelf, String text) {
        var library = (Library) shelf;
        library.log.accept(text);
        library.copy(1);
        library.tags.add(text);
        return library.entries + " " + library.tags;
    }

    @Test
    void anAliasKeepsWorkingAndAConstantIsNeverRefilled(@TempDir Path classes) throws IOException {
        try (var loader = new ApplicationLoader(Compiled.withCasty(classes, Map.of("Heir.java", ACTOR))
                .requireSuccess()
                .folder())) {
            loader.run(() -> Simulation.run(1, new MemoryJournal(), sim -> {
                Function<String, Shelf.Client> heir = name -> Shelves.spawn(loader, "Heir", sim.system(), name);
                heir.apply("a").run(shelf -> add(shelf, "a1"));
                assertThatThrownBy(() -> heir.apply("a").run(shelf -> {
                            add(shelf, "refused");
                            throw new Shelf.Refusal();
                        }))
                        .isInstanceOf(Shelf.Refusal.class);
                heir.apply("b").run(shelf -> add(shelf, "b1"));
                sim.crash();
                heir.apply("a").run(shelf -> add(shelf, "a2"));
                sim.crash();
                Library.defaultTags = new ArrayList<>(Library.defaultTags); // as if an argument selected another one

                assertThat(heir.apply("a").run(shelf -> add(shelf, "a3"))).isEqualTo("[a1, a2, a3] [new, a1, a2, a3]");
                assertThat(heir.apply("b").run(shelf -> add(shelf, "b2"))).isEqualTo("[b1, b2] [new, b1, b2]");
                assertThat(heir.apply("c").run(shelf -> add(shelf, "c1"))).isEqualTo("[c1] [new, c1]");
            }));
        }
        assertThat(Library.defaultTags).containsExactly("new");
    }
}
