package dev.casty.runtime.durable.fields;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Classifies a collection by the parts of it that aren't stored. */
enum CollectionKind {
    /** A modifiable collection of the JDK that consists of its elements. */
    PLAIN,
    /** A sorted collection, or a subclass of {@code LinkedHashMap}, which is the idiom for an eviction rule. */
    ORDERED,
    /** A subclass that may have fields. An anonymous one is taken for double-brace initialization instead. */
    SUBCLASS,
    VIEW,
    /** An immutable collection, an unmodifiable wrapper, or a library's own implementation. */
    OTHER;

    private static final List<Class<?>> SORTED = List.of(TreeMap.class, TreeSet.class, PriorityQueue.class);
    private static final List<Class<?>> UNSORTED = List.of(
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            HashMap.class,
            HashSet.class,
            EnumMap.class,
            EnumSet.class);
    private static final Pattern VIEW_NAME =
            Pattern.compile("(?!.*Immutable).*(KeySet|Values|SubList|SubMap|Reverse.*View.*)");

    private static final ClassValue<CollectionKind> KINDS = new ClassValue<>() {
        @Override
        protected CollectionKind computeValue(Class<?> type) {
            boolean isStandard =
                    type.getName().startsWith("java.") || type.getName().startsWith("dev.casty.runtime.");
            boolean isSorted = SORTED.stream().anyMatch(each -> each.isAssignableFrom(type));
            if (!isSorted && UNSORTED.stream().noneMatch(each -> each.isAssignableFrom(type))) {
                return isStandard && VIEW_NAME.matcher(type.getName()).matches() ? VIEW : OTHER;
            } else if (!isStandard && LinkedHashMap.class.isAssignableFrom(type)) {
                return ORDERED;
            } else if (!isStandard && !type.isAnonymousClass()) {
                return SUBCLASS;
            }
            return isSorted ? ORDERED : PLAIN;
        }
    };

    static CollectionKind of(Object collection) {
        return KINDS.get(collection.getClass());
    }
}
