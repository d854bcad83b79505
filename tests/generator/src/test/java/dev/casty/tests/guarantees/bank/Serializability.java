package dev.casty.tests.guarantees.bank;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.tests.guarantees.bank.Operation.Status;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks a history for strict serializability. The final lists give the order of all writes, so the dependencies between the
 * operations are known, and must have no cycle together with their order in real time. It uses no code of Casty.
 */
final class Serializability {
    private final Map<Integer, Operation> operations = new TreeMap<>();
    private final Map<Integer, List<Integer>> lists;
    private final Map<Integer, Set<Integer>> successors = new TreeMap<>();

    Serializability(Collection<Operation> history, Map<Integer, List<Integer>> finalLists) {
        history.forEach(each -> operations.put(each.number, each));
        lists = finalLists;
    }

    /**
     * Throws an {@link AssertionError} for a violation.
     *
     * @param lostUntil the time of the last restore, or 0. An operation that began before it may be lost, but only as a whole,
     *     and may have read what was lost
     */
    void check(long lostUntil) {
        lists.forEach(this::checkList);
        operations.values().forEach(each -> checkAtomicity(each, each.invokedAt < lostUntil));
        var judged = operations.values().stream()
                .filter(each -> each.invokedAt >= lostUntil)
                .toList();
        lists.values().forEach(this::addWriteOrder);
        judged.forEach(this::addReads);
        addRealTime(judged);
        requireNoCycle();
    }

    private void checkList(int key, List<Integer> list) {
        assertThat(list).as("the writes of key %s", key).doesNotHaveDuplicates();
        for (int number : list) {
            var writer = operation(number);
            assertThat(writer.writes).as("key %s has %s", key, writer).contains(key);
        }
    }

    private void checkAtomicity(Operation operation, boolean mayBeLost) {
        long applied = operation.writes.stream()
                .filter(key -> list(key).contains(operation.number))
                .count();
        long all = operation.writes.size();
        var allowed = operation.status == Status.NOT_DONE && !mayBeLost
                ? List.of(0L)
                : operation.status == Status.DONE && !mayBeLost ? List.of(all) : List.of(0L, all);
        assertThat(applied).as("the stored writes of %s", operation).isIn(allowed);
    }

    private void addWriteOrder(List<Integer> list) {
        for (int i = 1; i < list.size(); i++) {
            precedes(list.get(i - 1), list.get(i));
        }
    }

    private void addReads(Operation reader) {
        reader.reads.forEach((key, seen) -> {
            var list = list(key);
            assertThat(list.subList(0, Math.min(seen.size(), list.size())))
                    .as("%s has read a state of key %s that never existed", reader, key)
                    .isEqualTo(seen);
            if (!seen.isEmpty()) {
                precedes(seen.getLast(), reader.number);
            }
            if (seen.size() < list.size()) {
                precedes(reader.number, list.get(seen.size()));
            }
        });
    }

    private void addRealTime(List<Operation> judged) {
        for (var earlier : judged) {
            judged.stream()
                    .filter(later -> earlier.completedAt < later.invokedAt)
                    .forEach(later -> precedes(earlier.number, later.number));
        }
    }

    private void precedes(int earlier, int later) {
        if (earlier != later) {
            successors.computeIfAbsent(earlier, _ -> new TreeSet<>()).add(later);
        }
    }

    private void requireNoCycle() {
        var finished = new HashSet<Integer>();
        successors.keySet().forEach(each -> visit(each, new ArrayDeque<>(), finished));
    }

    private void visit(int number, ArrayDeque<Integer> path, Set<Integer> finished) {
        if (path.contains(number)) {
            throw new AssertionError("these operations have no serial order: "
                    + path.stream()
                            .dropWhile(each -> each != number)
                            .map(this::operation)
                            .toList());
        } else if (!finished.contains(number)) {
            path.addLast(number);
            successors.getOrDefault(number, Set.of()).forEach(each -> visit(each, path, finished));
            path.removeLast();
            finished.add(number);
        }
    }

    private Operation operation(int number) {
        return Objects.requireNonNull(operations.get(number), "operation");
    }

    private List<Integer> list(int key) {
        return Objects.requireNonNull(lists.get(key), "list");
    }
}
