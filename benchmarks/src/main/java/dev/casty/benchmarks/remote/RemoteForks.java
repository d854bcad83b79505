package dev.casty.benchmarks.remote;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Plan;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Results;
import dev.casty.benchmarks.page.Section;
import dev.casty.benchmarks.page.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the remote messaging benchmarks, alternating between the subjects of each traffic pattern. */
public final class RemoteForks {
    private final Plan plan;
    private final Results<RemoteSubject> results = new Results<>(RemoteSubject.class);

    public RemoteForks(Plan plan) {
        this.plan = plan;
    }

    /** Measures asks, one-way messages and replication in memory. */
    public Section measure() throws InterruptedException {
        return measure(List.of(RemoteSubject.values()));
    }

    /** Measures only asks of an actor without replicas. */
    public Section measureAsks() throws InterruptedException {
        return measure(Arrays.stream(RemoteSubject.values())
                .filter(each -> each.traffic() != Traffic.TELLS && each.server() != ServerKind.REPLICAS)
                .toList());
    }

    /** Measures only Casty and Pekko, with one ask in flight. */
    public Section measureSingleAsks() throws InterruptedException {
        return measure(List.of(RemoteSubject.ARTERY_ONE, RemoteSubject.CASTY_ONE));
    }

    /** Returns Casty's measured rate with one ask in flight as a multiple of Pekko's, or NaN if either is missing. */
    public double singleAskRatio() {
        return results.median(RemoteSubject.CASTY_ONE, RemoteSubject.RATE)
                / results.median(RemoteSubject.ARTERY_ONE, RemoteSubject.RATE);
    }

    private Section measure(List<RemoteSubject> subjects) throws InterruptedException {
        var headings = new ArrayList<>(List.of("Transport"));
        var rows = new LinkedHashMap<String, List<String>>();
        for (var traffic :
                subjects.stream().map(RemoteSubject::traffic).distinct().toList()) {
            var compared =
                    subjects.stream().filter(each -> each.traffic() == traffic).toList();
            for (int number = 1; number <= plan.forks(); number++) {
                results.alternate(forks(compared, number));
            }
            headings.add(heading(traffic));
            for (var each : compared) {
                rows.computeIfAbsent(each.title(), title -> new ArrayList<>(List.of(title)))
                        .add(cell(each, compared.getFirst()));
            }
        }
        var table = new Table(headings);
        rows.values().forEach(table::row);
        return new Section(table.toString(), results.failures());
    }

    private Map<RemoteSubject, ForkedJvm> forks(List<RemoteSubject> subjects, int number) {
        var forks = new EnumMap<RemoteSubject, ForkedJvm>(RemoteSubject.class);
        for (var subject : subjects) {
            var arguments = new ArrayList<>(List.of(subject.name(), plan.heap()));
            arguments.addAll(plan.timing().toArguments());
            var name = "remote-" + subject.id() + "-" + number;
            forks.put(
                    subject,
                    new ForkedJvm(
                            name, List.of("-Xmx" + plan.heap()), RemoteMeasurement.class, arguments, plan.timeout()));
        }
        return forks;
    }

    private static String heading(Traffic traffic) {
        return switch (traffic) {
            case ONE -> "One ask in flight, microseconds";
            case WINDOW -> "%,d asks in flight, per second".formatted(Traffic.IN_FLIGHT);
            case TELLS -> "One-way messages of " + Traffic.TELL_BYTES + " bytes, per second";
        };
    }

    private String cell(RemoteSubject subject, RemoteSubject baseline) {
        return subject.traffic() == Traffic.ONE
                ? results.compared(subject, baseline, RemoteSubject.MICROS, NumberFormats::digits)
                : results.compared(subject, baseline, RemoteSubject.RATE, NumberFormats::rate);
    }
}
