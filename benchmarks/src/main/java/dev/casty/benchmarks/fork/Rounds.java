package dev.casty.benchmarks.fork;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Warms up running forks one at a time, and then measures them in alternating rounds. Each fork must understand the
 * command {@code run SECONDS}.
 *
 * @param seconds the length of one round for one fork
 */
public record Rounds(int warmUpSeconds, int count, int seconds) {
    /** Overrides these values with as many of them as the arguments have, in the order of the components. */
    public Rounds withArguments(String[] args) {
        return new Rounds(number(args, 0, warmUpSeconds), number(args, 1, count), number(args, 2, seconds));
    }

    private static int number(String[] args, int index, int otherwise) {
        return index < args.length ? Integer.parseInt(args[index]) : otherwise;
    }

    /** Starts the forks, and returns their readings in the same order. Any failure ends the comparison. */
    public <K> Map<K, ForkResults> compare(Map<K, ForkedJvm> forks) throws IOException, InterruptedException {
        var running = new ArrayList<Map.Entry<RunningJvm, ForkResults>>();
        var results = new LinkedHashMap<K, ForkResults>();
        try {
            for (var each : forks.entrySet()) {
                var jvm = each.getValue().start();
                running.add(Map.entry(jvm, results.computeIfAbsent(each.getKey(), _ -> new ForkResults())));
                jvm.await();
                jvm.call("run", warmUpSeconds);
            }
            for (int round = 0; round < count; round++) {
                measure(round % 2 == 0 ? running : running.reversed());
            }
            return results;
        } finally {
            running.forEach(each -> each.getKey().close());
        }
    }

    private void measure(List<Map.Entry<RunningJvm, ForkResults>> forks) throws IOException, InterruptedException {
        for (var each : forks) {
            each.getValue().add(each.getKey().call("run", seconds));
        }
    }
}
