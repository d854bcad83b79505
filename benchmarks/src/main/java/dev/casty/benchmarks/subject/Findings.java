package dev.casty.benchmarks.subject;

import dev.casty.benchmarks.page.Section;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects what went wrong in a run, so that the page shows it along with the remaining results. Thread-safe. */
public final class Findings {
    private final List<String> problems = new ArrayList<>();
    private final Map<Subject, Long> failedCalls = new EnumMap<>(Subject.class);

    /** A step of one subject's measurement. */
    public interface Step {
        void run() throws IOException, SQLException, InterruptedException;
    }

    /** Runs a step, records its failure, and returns whether it has succeeded. */
    public boolean attempt(Subject subject, String name, Step step) {
        try {
            step.run();
            return true;
        } catch (IOException | SQLException | RuntimeException e) {
            e.printStackTrace(System.out);
            add(subject, name + " failed");
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during " + name, e);
        }
    }

    /** Records a problem, which counts as a failed measurement. */
    public synchronized void add(Subject subject, String problem) {
        System.out.println(subject.id() + ": " + problem);
        problems.add(subject.title() + ": " + problem);
    }

    /** Records calls that ended with an error or a timeout. */
    public synchronized void addFailedCalls(Subject subject, long count) {
        if (count > 0) {
            failedCalls.merge(subject, count, Long::sum);
        }
    }

    /** Appends the findings to the tables or, if there are none, a sentence that says what the audit has verified. */
    public synchronized Section appendTo(String tables, String verified) {
        var all = new ArrayList<>(problems);
        failedCalls.forEach((subject, count) ->
                all.add("%s: %d calls failed, counting the warm-up".formatted(subject.title(), count)));
        var verdict = all.isEmpty()
                ? "No call failed, and " + verified + ".\n"
                : all.stream().map(each -> "- **" + each + ".**\n").collect(Collectors.joining());
        return new Section(tables + "\n" + verdict, all.size());
    }
}
