package dev.casty.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests how generated code restores recovered collections into an actor's fields. */
class StateTypeTest {
    private static final List<String> GUEST = List.of("guest");
    private static final List<String> ADMIN = List.of("admin", "root");

    @Test
    void aCollectionThatTheConstructorSharesIsNotModified() {
        for (Collection<String> shared : List.<Collection<String>>of(
                new ArrayList<>(GUEST),
                new LinkedList<>(GUEST),
                new ArrayDeque<>(GUEST),
                new HashSet<>(GUEST),
                new TreeSet<>(GUEST))) {
            var own = StateType.refilled(shared, new ArrayList<>(ADMIN));

            assertThat(own).hasSameClassAs(shared).containsExactlyInAnyOrderElementsOf(ADMIN);
            assertThat(shared).containsExactlyElementsOf(GUEST);
        }
    }

    @Test
    void aMapThatTheConstructorSharesIsNotModified() {
        for (Map<String, Integer> shared :
                List.<Map<String, Integer>>of(new HashMap<>(Map.of("guest", 1)), new TreeMap<>(Map.of("guest", 1)))) {
            var own = StateType.refilled(shared, new HashMap<>(Map.of("admin", 2)));

            assertThat(own).hasSameClassAs(shared).isEqualTo(Map.of("admin", 2));
            assertThat(shared).isEqualTo(Map.of("guest", 1));
        }
    }

    /** The actor replaced the constructor's collection with a sorted one. */
    @Test
    void aStoredOrderingIsKeptIfTheConstructorHasNone() {
        Map<String, Integer> sizes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        sizes.put("Admin", 2);
        Collection<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.add("Admin");

        assertThat(StateType.refilled(new HashMap<>(), sizes)).containsKey("ADMIN");
        assertThat(StateType.refilled(new HashSet<>(), names).contains("ADMIN")).isTrue();
        assertThat(StateType.refilled(new TreeMap<>(Comparator.<String>reverseOrder()), sizes))
                .as("the constructor's order goes first")
                .doesNotContainKey("ADMIN");
    }

    @Test
    void aRecoveredEmptyCollectionIsMutableEvenIfTheConstructorsIsNot() {
        Collection<String> names = StateType.refilled(Collections.emptyList(), new ArrayList<>());
        Map<String, Integer> sizes = StateType.refilled(Collections.emptyMap(), new HashMap<>());

        names.add("new");
        sizes.put("new", 1);

        assertThat(names).containsExactly("new");
        assertThat(sizes).containsOnlyKeys("new");
    }
}
