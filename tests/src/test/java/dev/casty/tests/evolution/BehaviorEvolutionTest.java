package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import org.junit.jupiter.api.Test;

/** Tests how behaviors and custom saved states may change between two versions of an actor. */
@Slow
class BehaviorEvolutionTest extends Evolution {
    private static final String COUNTS = """
        int count;
        void act(String what) { count++; }
        String show() { return "" + count; }
        """;

    private static final String CLOSED = """
        int count;
        @StableName("Closed") static final class %1$s implements Behavior {
            @On void on(Do order) { }
            @On String on(Show question) { return "closed"; }
        }
        void act(String what) { count++; context.become(new %1$s()); }
        String show() { return "open" + count; }
        """;

    @Test
    void aRenamedBehaviorIsFoundByItsStableName() {
        assertThat(evolve(CLOSED.formatted("Closed"), CLOSED.formatted("Shut"))).isEqualTo("closed");
    }

    @Test
    void aRemovedBehaviorIsNamedInTheError() {
        refuses(CLOSED.formatted("Closed"), COUNTS, "a behavior of shop.Cart can't be restored", "Closed");
    }

    @Test
    void anExceptionFromABehaviorsConstructorIsReported() {
        refuses(
                CLOSED.formatted("Closed"),
                """
                static final class Closed implements Behavior {
                    Closed() { throw new NoSuchElementException(); }
                    @On void on(Do order) { }
                    @On String on(Show question) { return "closed"; }
                }
                void act(String what) { }
                String show() { return ""; }
                """,
                "a behavior of shop.Cart can't be restored: java.util.NoSuchElementException");
    }

    @Test
    void anExceptionFromALoadStateMethodIsReported() {
        var saved = """
            private int count;
            @SaveState Integer save() { return count; }
            @LoadState void load(Integer saved) throws Exception { %s }
            void act(String what) { count = 7; }
            String show() { return "" + count; }
            """;
        refuses(
                saved.formatted("count = saved;"),
                saved.formatted("throw new NullPointerException();"),
                "the state of shop.Cart can't be read back: java.lang.NullPointerException");
        refuses(
                saved.formatted("count = saved;"),
                saved.formatted("throw new java.io.IOException();"),
                "can't be read back: the @LoadState method failed: java.io.IOException");
    }

    @Test
    void aSavedStateEvolvesLikeAField() {
        assertThat(evolve("""
            record Saved(int count, String note) {}
            private int count;
            @SaveState Saved save() { return new Saved(count, "x"); }
            @LoadState void load(Saved saved) { count = saved.count(); }
            void act(String what) { count = 7; }
            String show() { return ""; }
            """, """
            record Kept(@StableName("count") long orders, List<String> tags) {
                Kept { tags = tags == null ? List.of("none") : tags; }
            }
            private Kept kept = new Kept(0, null);
            @SaveState Kept save() { return kept; }
            @LoadState void load(Kept saved) { kept = saved; }
            void act(String what) { }
            String show() { return "" + kept; }
            """)).isEqualTo("Kept[orders=7, tags=[none]]");
    }

    @Test
    void switchingFromFieldsToASavedStateIsRejected() {
        refuses(COUNTS, """
            int count;
            @SaveState Integer save() { return count; }
            @LoadState void load(Integer saved) { count = saved; }
            void act(String what) { }
            String show() { return "" + count; }
            """, "field by field, but the class now has a @SaveState method");
    }
}
