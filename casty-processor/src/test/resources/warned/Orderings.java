import dev.casty.annotation.*;
import java.math.BigDecimal;
import java.util.*;
import java.util.stream.Collectors;

@Actor
@Durable(exclude = "excluded")
final class Orderings {
    record Book(Map<Long, Integer> asks) {
        static Book empty() {
            return new Book(new TreeMap<>());
        }
    }

    @Actor
    @Durable
    static final class Saved {
        Map<Long, Integer> asks = new TreeMap<>(); // CASTY-0609 saved value
        Map<Long, Integer> refilled = new TreeMap<>();

        @SaveState
        List<Book> save() {
            return List.of(new Book(asks), new Book(refilled));
        }

        @LoadState
        void load(List<Book> saved) {
            asks = saved.getFirst().asks();
            refilled.putAll(saved.getLast().asks());
        }

        @On
        void reset(Reset order) {}
    }

    @OnStart
    void start() {
        rebuilt = rebuilt == null ? new TreeSet<>() : new TreeSet<>(rebuilt);
    }

    record Reset() {}

    record Add(BigDecimal price, String name) {}

    Set<BigDecimal> bids; // CASTY-0609 the TreeSet that reset puts in bids
    Set<String> names = new HashSet<>(); // CASTY-0609 puts in names
    Map<String, Long> ranking = new HashMap<>(); // CASTY-0609 the LinkedHashMap
    SortedSet<String> byLength = new TreeSet<>(); // CASTY-0609 puts in byLength
    Collection<String> distinct; // CASTY-0609 the HashSet
    Map<String, Set<String>> nested = new HashMap<>(); // CASTY-0609 inside a field
    Map<String, Queue<String>> heaps = new HashMap<>(); // CASTY-0609 the PriorityQueue
    Book book = Book.empty(); // CASTY-0609 the constructor puts in book
    Map<String, Map<String, Long>> recent = new HashMap<>(); // CASTY-0609 the LinkedHashMap that add

    Set<String> rebuilt;
    Set<BigDecimal> offers;
    Set<String> ignoringCase;
    Set<String> fromConstructor = new TreeSet<>();
    Set<String> excluded;
    Set<String> neverModified;
    SortedSet<String> declared;
    SortedSet<String> reversed = new TreeSet<>(Comparator.reverseOrder());
    SortedSet<String> borrowed = new TreeSet<>(Comparator.comparing(String::length));
    Map<String, SortedSet<String>> declaredInside = new HashMap<>();
    Map<String, List<String>> copiedInside = new HashMap<>();

    @SuppressWarnings("CASTY-0609")
    Set<String> suppressed = new HashSet<>();

    @On
    void reset(Reset order) {
        bids = new TreeSet<>(Comparator.reverseOrder());
        var sorted = new TreeSet<String>();
        names = sorted;
        ranking = names.stream().collect(Collectors.toMap(each -> each, each -> 0L, Long::sum, LinkedHashMap::new));
        byLength = new TreeSet<>((one, two) -> one.length() - two.length());
        distinct = new HashSet<>();

        offers = new TreeSet<>();
        ignoringCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        fromConstructor = new TreeSet<>();
        excluded = new TreeSet<>();
        neverModified = new TreeSet<>(names);
        declared = new TreeSet<>();
        reversed = new TreeSet<>(Collections.reverseOrder());
        borrowed = new TreeSet<>(borrowed.comparator());
        suppressed = new TreeSet<>();
    }

    @On
    void add(Add order) {
        var name = order.name();
        bids.add(order.price());
        offers.add(order.price());
        names.add(name);
        rebuilt.add(name);
        distinct.add(name);
        nested.computeIfAbsent(name, any -> new TreeSet<>()).add(name);
        heaps.computeIfAbsent(name, any -> new PriorityQueue<>()).add(name);
        recent.computeIfAbsent(name, any -> new LinkedHashMap<>(16, 0.75f, true)).put(name, 0L);
        ignoringCase.add(name);
        fromConstructor.add(name);
        excluded.add(name);
        declared.add(name);
        declaredInside.computeIfAbsent(name, any -> new TreeSet<>()).add(name);
        copiedInside.put(name, new ArrayList<>(new TreeSet<>(names)));
    }
}
