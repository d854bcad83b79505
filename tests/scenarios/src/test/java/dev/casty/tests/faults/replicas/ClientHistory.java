package dev.casty.tests.faults.replicas;

import dev.casty.testkit.history.Operation;
import dev.casty.testkit.history.Outcome;
import dev.casty.tests.faults.NodeLog;
import dev.casty.tests.faults.lab.Site;
import dev.casty.tests.faults.lab.Site.Incident;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Collects the operations of the clients of all processes. An operation that was pending when its process was killed
 * has an unknown outcome.
 */
final class ClientHistory implements Site.Listener {
    /** The maximum duration of an ask when the processes share few cores. */
    private static final Duration MAX_ASK_TIME = Duration.ofSeconds(8);

    /** The outcome under which failed asks to a slow handler are counted. */
    static final String WORK_LOST = "work lost";

    private static final String ANSWERED = "answered";

    /** The operations by id, in the order in which they were logged. */
    private final Map<String, Operation<Record, List<String>>> operations = new LinkedHashMap<>();

    private final List<Incident> incidents = new ArrayList<>();
    private final Set<String> ready = new HashSet<>();
    private final Set<String> left = new HashSet<>();
    private final Map<String, Integer> quiet = new HashMap<>();
    /** The start time of the latest answered ask, per process. */
    private final Map<String, Long> served = new HashMap<>();

    /** The time since which each client has been waiting for a reply. */
    private final Map<String, Long> waiting = new HashMap<>();

    private final Map<String, Integer> outcomes = new TreeMap<>();
    /** The longest wait for a reply in milliseconds, per process. */
    private final Map<String, Long> longest = new TreeMap<>();

    private final List<String> violations = new ArrayList<>();

    @Override
    public void happened(Incident incident) {
        incidents.add(incident);
    }

    @Override
    public void wrote(String process, String line) {
        var words = List.of(line.split(" "));
        switch (words.getFirst()) {
            case NodeLog.READY -> ready.add(process);
            case NodeLog.QUIET -> quiet.put(process, Integer.parseInt(words.get(2)));
            case NodeLog.BROKEN -> unavailable(process, line);
            case ReplicaNode.LEFT -> left.add(process);
            case Client.ASKED -> asked(words);
            case Client.ANSWERED -> {
                var operation = ended(process, words, new Outcome.Returned<>(words.subList(3, words.size())));
                served.merge(process, operation.began(), Math::max);
                waited(process, words);
                count(ANSWERED);
            }
            case Client.FAILED -> {
                var operation = ended(
                        process,
                        words,
                        words.get(4).equals("true") ? new Outcome.Refused<>() : new Outcome.Unknown<>());
                count(operation.input() instanceof Guestbook.SignSlowly ? WORK_LOST : words.get(3));
            }
            case Client.GAVE_UP -> count(Client.GAVE_UP);
            default -> {
                // An ordinary log line of the process.
            }
        }
    }

    private void unavailable(String process, String problem) {
        violations.add(process + ": " + problem);
    }

    /** Records a client's wait for a reply, including retries. */
    private void waited(String process, List<String> words) {
        var since = waiting.remove(clientOf(words.get(2)));
        if (since != null) {
            long nanos = Long.parseLong(words.get(1)) - since;
            longest.merge(process, TimeUnit.NANOSECONDS.toMillis(nanos), Math::max);
        }
    }

    private static String clientOf(String operation) {
        return operation.substring(0, operation.lastIndexOf('.'));
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    private void asked(List<String> words) {
        long began = Long.parseLong(words.get(1));
        waiting.putIfAbsent(clientOf(words.get(2)), began);
        var message = switch (words.get(4)) {
            case Client.SIGN -> new Guestbook.Sign(words.get(5));
            case Client.SIGN_ONCE -> new Guestbook.SignOnce(words.get(5));
            case Client.SIGN_SLOWLY -> new Guestbook.SignSlowly(words.get(5), Duration.parse(words.get(6)));
            default -> new Guestbook.Read();
        };
        operations.put(words.get(2), new Operation<>(words.get(3), message, new Outcome.Unknown<>(), began, began));
    }

    private Operation<Record, List<String>> ended(String process, List<String> words, Outcome<List<String>> outcome) {
        var asked = operations.get(words.get(2));
        if (asked == null) {
            throw new IllegalStateException(words + " was not asked");
        }
        long end = Long.parseLong(words.get(1));
        long took = end - asked.began() - Incident.pausedNanos(incidents, process, asked.began(), end);
        var work = asked.input() instanceof Guestbook.SignSlowly slow ? slow.work() : Duration.ZERO;
        if (took > MAX_ASK_TIME.plus(work).toNanos()) {
            unavailable(process, "%s has ended after %d ms".formatted(asked, TimeUnit.NANOSECONDS.toMillis(took)));
        }
        var ended = new Operation<>(asked.key(), asked.input(), outcome, asked.began(), end);
        operations.put(words.get(2), ended);
        return ended;
    }

    // ---- current state

    boolean isReady(String process) {
        return ready.contains(process);
    }

    /** Whether a process has left gracefully. */
    boolean hasLeft(String process) {
        return left.contains(process);
    }

    boolean isQuiet(String process, int round) {
        return quiet.getOrDefault(process, 0) == round;
    }

    /** Whether a process got a reply to an ask that it started after the given time. */
    boolean isServed(String process, long since) {
        return served.getOrDefault(process, since) - since > 0;
    }

    /** Returns the books that have recorded operations. */
    TreeSet<String> books() {
        var books = new TreeSet<String>();
        operations.values().forEach(each -> books.add(each.key()));
        return books;
    }

    /**
     * Returns the operations on the given books. To shorten the linearizability search, it omits operations with an
     * unknown outcome that cannot explain anything: those that no reply reflects, and idempotent ones that were
     * retried.
     */
    List<Operation<Record, List<String>>> operations(Collection<String> books) {
        var all = operations.values().stream()
                .filter(each -> books.contains(each.key()))
                .toList();
        var shown = new HashSet<String>();
        all.forEach(each -> shown.addAll(guests(each)));
        var unknown = new HashSet<Record>();
        return all.stream()
                .filter(each -> !(each.outcome() instanceof Outcome.Unknown)
                        || shown.contains(guest(each.input())) && unknown.add(each.input()))
                .toList();
    }

    private static List<String> guests(Operation<Record, List<String>> operation) {
        return operation.outcome() instanceof Outcome.Returned<List<String>>(var guests) ? guests : List.of();
    }

    private static String guest(Record message) {
        return switch (message) {
            case Guestbook.Sign(var guest) -> guest;
            case Guestbook.SignOnce(var guest) -> guest;
            case Guestbook.SignSlowly(var guest, var _) -> guest;
            default -> "";
        };
    }

    /** Discards the operations on these books. */
    void forget(Collection<String> books) {
        operations.values().removeIf(each -> books.contains(each.key()));
    }

    /**
     * Availability statistics for a period.
     *
     * @param outcomes the number of asks per outcome
     * @param longest the longest wait for a reply in milliseconds, per process
     */
    record Availability(Map<String, Integer> outcomes, Map<String, Long> longest) {
        int answered() {
            return outcomes.getOrDefault(ANSWERED, 0);
        }

        @Override
        public String toString() {
            return outcomes + ", the longest wait in ms " + longest;
        }
    }

    /** Returns the statistics since the previous call. */
    Availability takeAvailability() {
        var taken = new Availability(new TreeMap<>(outcomes), new TreeMap<>(longest));
        outcomes.clear();
        longest.clear();
        waiting.clear();
        return taken;
    }

    List<String> violations() {
        return violations;
    }
}
