package dev.casty.tests.collections;

import java.util.List;

/** The declaration of a collection field, such as {@code final Queue = ArrayDeque}. */
record Declaration(String declared, String implementation) {

    static final List<Declaration> ALL = """
        List = ArrayList
        Set = HashSet
        Set = LinkedHashSet
        Map = HashMap
        Map = LinkedHashMap
        Map = TreeMap
        Deque = ArrayDeque
        Queue = ArrayDeque
        Queue = LinkedList
        Collection = ArrayList
        SequencedCollection = ArrayDeque
        Collection = HashSet
        final List = ArrayList
        final Map = HashMap
        ArrayList = ArrayList
        LinkedList = LinkedList
        ArrayDeque = ArrayDeque
        PriorityQueue = PriorityQueue
        HashSet = HashSet
        LinkedHashSet = LinkedHashSet
        SequencedSet = LinkedHashSet
        SortedSet = TreeSet
        NavigableSet = TreeSet
        TreeSet = TreeSet
        HashMap = HashMap
        LinkedHashMap = LinkedHashMap
        SequencedMap = LinkedHashMap
        SortedMap = TreeMap
        NavigableMap = TreeMap
        TreeMap = TreeMap
        """.lines()
            .map(each -> each.split(" = ", -1))
            .map(each -> new Declaration(each[0], each[1]))
            .toList();

    boolean isOrdered() {
        return !implementation.matches("Hash.*|Priority.*");
    }

    String field(ElementKind kind, String name) {
        boolean needsComparator = kind == ElementKind.NESTED_COLLECTION && implementation.matches("TreeSet|Priority.*");
        return "%s<%s%s> %s = new %s<>(%s);"
                .formatted(
                        declared,
                        declared.endsWith("Map") ? "Integer, " : "",
                        kind.type,
                        name,
                        implementation,
                        needsComparator ? "Comparator.comparing((List<String> each) -> each.getFirst())" : "");
    }

    /** Returns a statement that replaces the collection by a copy, unless the field is final. */
    String copy(String name) {
        return declared.startsWith("final") ? "" : "%1$s = new %2$s<>(%1$s);".formatted(name, implementation);
    }

    @Override
    public String toString() {
        return declared + " = " + implementation;
    }
}
