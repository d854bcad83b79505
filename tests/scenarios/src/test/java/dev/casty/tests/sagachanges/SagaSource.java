package dev.casty.tests.sagachanges;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the source of a saga from a list of steps, such as {@code debit:by=debit2 approval debit2 credit!}. A step's name
 * selects the money that it moves, {@code !} means that it has no undo method, and its annotations follow the colons.
 */
final class SagaSource {
    /** The accounts of one saga. They refuse the credit if the saga's name says so. */
    static final String BOOKS = """
        record Begin() {}
        record Approve() {}
        record Move(String id, String from, String to, long cents) {}
        record GetBalances() {}
        @Actor @Durable @Keyed("books") final class Books {
            private final String saga;
            private final dev.casty.saga.StepInterceptor gate;
            Map<String, Long> balances = new HashMap<>();
            Books(String saga, @Provided dev.casty.saga.StepInterceptor gate) { this.saga = saga; this.gate = gate; }
            @On @Retry(maxAttempts = Retry.UNLIMITED, initialBackoff = "1h")
            void move(Move move, BooksContext ctx) throws Exception {
                gate.before(new dev.casty.saga.StepId(saga, "call of " + move.id()), move.cents() < 0);
                if (saga.contains("REFUSED") && move.to().equals("payee")) {
                    ctx.refuse(new IllegalStateException("the account is closed"));
                } else {
                    balances.merge(move.from(), -move.cents(), Long::sum);
                    balances.merge(move.to(), move.cents(), Long::sum);
                }
            }
            @On String balances(GetBalances query) {
                var sorted = new TreeMap<>(balances);
                sorted.values().removeIf(cents -> cents == 0);
                return sorted.toString();
            }
        }
        """;

    private static final Map<String, String> MOVES = Map.of(
            "debit", "\"payer\", \"transit\", 100",
            "credit", "\"transit\", \"payee\", 100",
            "fee", "\"payer\", \"fees\", 5",
            "collect", "\"fees\", \"bank\", 5",
            "tip", "\"payer\", \"bank\", 5",
            "note", "\"payer\", \"payer\", 1");

    private SagaSource() {}

    static String of(Change change, int release) {
        var steps = change.steps(release);
        return """
            @Saga @Keyed("%s") abstract class Job {
                boolean isFeeWaived;
                Job(String id) {}
                @Start void begin(Begin begin) { isFeeWaived = %s; }
                %s
                abstract dev.casty.saga.SagaStatus status();
                boolean isLarge() { return true; }
                boolean isHuge() { return false; }
                boolean owesFee() { return !isFeeWaived; }
                boolean paidFee() { return status().completed().contains("fee"); }
                @OnResult(Books.class) void moved(Move move, Result<Void> result) {}
            }
            """.formatted(
                        change.prefix(),
                        steps.contains("owesFee"),
                        Stream.of(steps.split(" ")).map(SagaSource::step).collect(Collectors.joining("\n")))
                .replace("Job", change.className());
    }

    static String commands(Change change, int release) {
        return """
            case "Job.start" -> JobRef.of(system, words[1]).ask(new Begin());
            case "Job.step" -> JobRef.of(system, words[1]).ask(new dev.casty.saga.GetStatus()).step();
            case "Job.phase" -> JobRef.of(system, words[1]).ask(new dev.casty.saga.GetStatus()).phase();
            case "Job.approve" -> JobRef.of(system, words[1]).ask(%s);
            case "Job.cancel" -> JobRef.of(system, words[1]).askAsync(new dev.casty.saga.Cancel("test"));
            case "Job.abort" -> JobRef.of(system, words[1]).askAsync(new dev.casty.saga.Abort("test"));
            """.formatted(change.steps(release).contains("approval") ? "new Approve()" : "new Begin()")
                .replace("Job", change.className());
    }

    private static String step(String text) {
        var words = text.split(":", -1);
        if (text.equals("approval")) {
            return "@Await void approval(Approve approval) {}";
        }
        var name = words[0].replace("!", "");
        var annotations = new StringBuilder();
        var elements = new ArrayList<String>();
        elements.add("trustRefusal = true"); // the steps only make calls, although they take a StepId
        for (var each : List.of(words).subList(1, words.length)) {
            var value = '"' + each.replaceFirst(".*=", "") + '"';
            switch (each.replaceFirst("=.*", "")) {
                case "retired" -> annotations.append("@Retired ");
                case "by" -> annotations.append("@Retired(replacedBy = " + value + ") ");
                case "name" -> annotations.append("@StableName(" + value + ") ");
                case "when" -> elements.add("when = " + value);
                default -> elements.add(each + " = true");
            }
        }
        var move = Objects.requireNonNull(MOVES.get(name.replaceFirst("\\d", "")), name);
        var undo = "";
        if (!words[0].endsWith("!")) {
            elements.add("undo = \"un" + name + "\"");
            undo = method("un" + name, move + " * -1");
        }
        return annotations + "@Step(" + String.join(", ", elements) + ") " + method(name, move) + undo;
    }

    /** The backoff keeps a held saga quiet until the next deployment. */
    private static String method(String name, String move) {
        return """
            @Retry(initialBackoff = "1h") void %s(JobContext ctx, dev.casty.saga.StepId id) {
                ctx.call(BooksRef.of(ctx, id.saga()), new Move(id.step(), %s));
            }
            """.formatted(name, move);
    }
}
