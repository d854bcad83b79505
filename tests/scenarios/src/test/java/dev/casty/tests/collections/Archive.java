package dev.casty.tests.collections;

import dev.casty.ActorRef;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** An actor whose fields a test changes with code that the processor can't see. */
@Actor
@Durable
@SuppressWarnings({"CASTY-0213", "CASTY-0214", "CASTY-0609"})
final class Archive {
    record Change() {}

    record Round(int number) {
        Round {
            number++;
        }
    }

    record Order(List<String> lines, Set<String> tags, BigDecimal total) {
        Order {
            tags = new TreeSet<>(tags);
        }
    }

    static final class Recent extends LinkedHashMap<String, Long> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > 2;
        }
    }

    List<String> names = new ArrayList<>(List.of("a", "b"));
    List<String> current = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    Map<String, Long> totals = new HashMap<>(Map.of("x", 1L));
    Map<String, Long> ranked = new TreeMap<>(Comparator.reverseOrder());
    Map<String, Long> recent = new Recent();
    Map<String, Set<String>> groups = new HashMap<>();
    Map<String, SortedSet<String>> sortedGroups = new HashMap<>();
    List<Round> rounds = new ArrayList<>();
    List<Order> orders = new ArrayList<>();
    List<ActorRef> peers = new ArrayList<>();
    int changes;

    private final transient Consumer<Archive> script;

    Archive(Consumer<Archive> script) {
        this.script = script;
    }

    @On
    int change(Change change, ArchiveContext ctx) {
        peers = List.of(ctx.self());
        script.accept(this);
        return ++changes;
    }
}
