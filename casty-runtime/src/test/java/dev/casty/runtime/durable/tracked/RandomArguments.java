package dev.casty.runtime.durable.tracked;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/** Generates random arguments for collection methods. The same seed gives the same arguments. */
final class RandomArguments {
    static final int ELEMENTS = 12;
    private static final int NEVER = Integer.MAX_VALUE;

    final Random random;
    private final Supplier<Object> elements;
    private final boolean mayPassTarget;

    private RandomArguments(Random random, Function<Random, Object> elements, boolean mayPassTarget) {
        this.mayPassTarget = mayPassTarget;
        this.random = random;
        this.elements = () -> elements.apply(random);
    }

    static RandomArguments of(Random random) {
        return new RandomArguments(random, RandomArguments::number, true);
    }

    /** Returns a generator with the same random source but different elements. */
    RandomArguments with(Function<Random, Object> other) {
        return new RandomArguments(random, other, mayPassTarget);
    }

    /** Never passes a collection to itself, because the JDK's default reversed views handle that differently. */
    RandomArguments withoutTarget() {
        return new RandomArguments(random, _ -> element(), false);
    }

    static Object number(Random random) {
        return random.nextInt(20) == 0 ? null : (Object) (1 + random.nextInt(ELEMENTS));
    }

    static Object value(Random random) {
        return random.nextInt(20) == 0 ? null : "v" + random.nextInt(4);
    }

    static String interned(Object value) {
        return value == null ? null : value.toString().intern();
    }

    Object element() {
        return elements.get();
    }

    /** Returns an argument for a parameter of type {@code Object}. */
    Object object() {
        return random.nextInt(10) == 0 ? new StringBuilder("another class") : element();
    }

    int index(Collection<?> target) {
        return random.nextInt(target.size() + 2) - (random.nextInt(10) == 0 ? 1 : 0);
    }

    boolean chance(int oneOf) {
        return random.nextInt(oneOf) == 0;
    }

    List<Object> some() {
        var some = new ArrayList<Object>();
        for (int left = random.nextInt(6); left > 0; left--) {
            some.add(element());
        }
        return some;
    }

    /** Returns a collection, which is sometimes the target itself. */
    Collection<Object> collection(Collection<Object> target) {
        var some = some();
        return switch (random.nextInt(8)) {
            case 0 -> mayPassTarget ? target : some;
            case 1 -> new HashSet<>(some);
            default -> some;
        };
    }

    /** Omits nulls unless the target has one, because whether a set looks them up depends on which side is smaller. */
    Collection<Object> removals(Collection<Object> target) {
        var some = collection(target);
        boolean hasNull = target.stream().anyMatch(Objects::isNull);
        return hasNull || some == target
                ? some
                : some.stream().filter(Objects::nonNull).toList();
    }

    /** Returns a collection that sometimes throws after a few calls. */
    Collection<Object> failing(Collection<Object> target) {
        return mayPassTarget && chance(6) ? new Failing(some(), random.nextInt(4)) : collection(target);
    }

    private int callsUntilFailure() {
        return chance(8) ? random.nextInt(5) : NEVER;
    }

    <T> Function<T, Boolean> predicate() {
        int salt = random.nextInt();
        int often = 1 + random.nextInt(4);
        int[] left = {callsUntilFailure()};
        return each -> {
            fail(left);
            return Math.floorMod(Objects.hashCode(each) * 31 + salt, often) == 0;
        };
    }

    /** Returns a function that may return null, its argument or another value, or throw. */
    Function<Object, Object> change(Function<Random, Object> results) {
        int salt = random.nextInt();
        int[] left = {callsUntilFailure()};
        return each -> {
            fail(left);
            var chance = new Random(Objects.hashCode(each) * 31L + salt);
            return chance.nextInt(3) == 0 ? each : results.apply(chance);
        };
    }

    Comparator<Object> order() {
        int[] left = {callsUntilFailure()};
        Comparator<Object> order = Comparator.comparing(String::valueOf);
        return random.nextInt(4) == 0
                ? null
                : (a, b) -> {
                    fail(left);
                    return order.compare(a, b);
                };
    }

    private static void fail(int[] left) {
        if (left[0]-- == 0) {
            throw new Failure();
        }
    }

    /** Thrown by the generated functions. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** A collection that throws partway through an operation. */
    private static final class Failing extends AbstractCollection<Object> {
        private final List<Object> all;
        private final int[] left;

        Failing(List<Object> all, int calls) {
            this.all = all;
            this.left = new int[] {calls};
        }

        @Override
        public Iterator<Object> iterator() {
            var elements = all.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return elements.hasNext();
                }

                @Override
                public Object next() {
                    fail(left);
                    return elements.next();
                }
            };
        }

        @Override
        public boolean contains(Object o) {
            fail(left);
            return all.contains(o);
        }

        @Override
        public int size() {
            return all.size();
        }
    }
}
