package bank;

import dev.casty.annotation.*;
import java.nio.charset.StandardCharsets;
import java.util.*;

/** Has collections that are written element by element. A plain instance gives the expected contents. */
@Actor
@Durable
@Keyed("depot")
@RequestRetention(time = "62000d")
public final class Depot {
    /**
     * Round 0 fills the collections. Each later one adds, replaces and removes a few elements, which is too little for
     * a snapshot.
     */
    public record Edit(int round) {}

    public record Read() {}

    /** Is compared by the identity of its array. */
    record Blob(byte[] bytes) {
        static Blob of(int number) {
            return new Blob(text(number).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String toString() {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    record Counter(String label, int[] hits) {
        @Override
        public String toString() {
            return label + " " + hits[0];
        }
    }

    private static final int SIZE = 40;

    Queue<String> queue = new ArrayDeque<>();
    Queue<Order> linkedQueue = new LinkedList<>();
    PriorityQueue<String> lowestFirst = new PriorityQueue<>();
    Queue<String> highestFirst = new PriorityQueue<>(Comparator.reverseOrder());
    Deque<String> deque = new ArrayDeque<>();
    Collection<String> bag = new ArrayList<>();
    Collection<String> distinct = new LinkedHashSet<>();
    Map<Integer, Order> orders = new LinkedHashMap<>();
    Set<Order> orderSet = new HashSet<>();
    List<Blob> blobs = new ArrayList<>();
    Set<Blob> blobSet = new LinkedHashSet<>();
    Map<Blob, Integer> byBlob = new LinkedHashMap<>();
    Map<Integer, List<String>> lists = new HashMap<>();
    List<Map<String, Integer>> maps = new ArrayList<>();
    final TreeMap<Integer, Counter> counters = new TreeMap<>();

    Depot(String name) {}

    /** Returns the contents after that round. */
    public static Map<String, List<String>> after(int round) {
        var plain = new Depot("");
        for (int each = 0; each <= round; each++) {
            plain.edit(new Edit(each));
        }
        return plain.read(new Read());
    }

    /** The texts are not in the order of their numbers. */
    private static String text(int number) {
        return number * 37 % 101 + " is the text of element " + number;
    }

    private void add(int number) {
        queue.add(text(number));
        lowestFirst.add(text(number));
        highestFirst.add(text(number));
        deque.add(text(number));
        bag.add(text(number));
        distinct.add(text(number));
        linkedQueue.add(Order.of(number));
        orders.put(number, Order.of(number));
        orderSet.add(Order.of(number));
        blobs.add(Blob.of(number));
        blobSet.add(Blob.of(number));
        byBlob.put(Blob.of(number), number);
        lists.put(number, new ArrayList<>(List.of(text(number))));
        maps.add(new HashMap<>(Map.of(text(number), number)));
        counters.put(number, new Counter(text(number), new int[1]));
    }

    @On
    void edit(Edit order) {
        int round = order.round();
        if (round == 0) {
            for (int number = 0; number < SIZE; number++) {
                add(number);
            }
            return;
        }
        add(SIZE + round);
        int middle = SIZE / 2 + round;
        queue.poll();
        linkedQueue.poll();
        lowestFirst.poll();
        highestFirst.poll();
        deque.addFirst(text(-round));
        queue.remove(text(middle));
        linkedQueue.remove(Order.of(middle));
        lowestFirst.remove(text(middle));
        highestFirst.remove(text(middle));
        deque.remove(text(middle));
        bag.remove(text(middle));
        distinct.remove(text(middle));
        orders.remove(middle);
        orders.put(round, Order.of(1000 + round));
        orderSet.remove(Order.of(middle));
        blobs.remove(middle);
        blobs.set(round, Blob.of(1000 + round));
        blobs.get(SIZE / 2 - 1).bytes()[round] = '#';
        blobSet.removeIf(each -> each.toString().equals(text(middle)));
        byBlob.values().remove(middle);
        byBlob.replaceAll((key, value) -> value == round ? -round : value);
        lists.remove(middle);
        lists.get(round).add("round " + round);
        maps.remove(middle);
        maps.get(round).put(text(round), -round);
        counters.remove(middle);
        counters.get(round).hits()[0] += round;
    }

    @On
    Map<String, List<String>> read(Read query) {
        var all = new HashMap<String, List<String>>();
        all.put("queue", inOrder(queue));
        all.put("linkedQueue", inOrder(linkedQueue));
        all.put("lowestFirst", sorted(lowestFirst));
        all.put("highestFirst", sorted(highestFirst));
        all.put("heads", inOrder(Arrays.asList(lowestFirst.peek(), highestFirst.peek())));
        all.put("deque", inOrder(deque));
        all.put("bag", inOrder(bag));
        all.put("distinct", inOrder(distinct));
        all.put("orders", inOrder(orders.entrySet()));
        all.put("orderSet", sorted(orderSet));
        all.put("blobs", inOrder(blobs));
        all.put("blobSet", inOrder(blobSet));
        all.put("byBlob", inOrder(byBlob.entrySet()));
        all.put("lists", sorted(lists.entrySet()));
        all.put("maps", inOrder(maps.stream().map(each -> new TreeMap<>(each)).toList()));
        all.put("counters", inOrder(counters.entrySet()));
        return all;
    }

    private static List<String> inOrder(Collection<?> elements) {
        return elements.stream().map(String::valueOf).toList();
    }

    private static List<String> sorted(Collection<?> elements) {
        return inOrder(elements).stream().sorted().toList();
    }
}
