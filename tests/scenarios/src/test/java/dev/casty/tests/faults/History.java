package dev.casty.tests.faults;

import dev.casty.tests.faults.lab.Site;
import dev.casty.tests.faults.lab.Site.Incident;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Collects the logs of all processes and checks them for violations. {@link NodeLog} describes the format. */
final class History implements Site.Listener {
    /** Exceptions that guarantee that the message was not handled. */
    private static final Set<String> UNHANDLED =
            Set.of("OwnerUnavailableException", "NotSentException", "UnknownTypeException");
    /** How far an ask may overrun its timeout when the processes share few cores. */
    private static final Duration SLACK = Duration.ofSeconds(3);
    /** A message sent this shortly before its receiver was killed may be lost without a dead letter. */
    private static final Duration KILL_LOSS_WINDOW = Duration.ofSeconds(2);

    private final List<Incident> incidents = new ArrayList<>();
    private final Map<String, MessageStream> streams = new LinkedHashMap<>();
    private final Map<String, List<String>> members = new HashMap<>();
    private final Map<String, Integer> quiet = new HashMap<>();
    private final Set<String> ready = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();
    private StepStats tally = new StepStats();

    @Override
    public void happened(Incident incident) {
        incidents.add(incident);
    }

    @Override
    public void wrote(String process, String line) {
        var words = line.split(" ");
        switch (words[0]) {
            case NodeLog.READY -> ready.add(process);
            case NodeLog.SAID -> sent(words);
            case NodeLog.ASKED -> stream(words).asked(number(words), time(words));
            case NodeLog.ENDED -> ended(process, words);
            case NodeLog.GOT -> received(words);
            case NodeLog.BORN -> tally.activations.merge(words[2], 1, Integer::sum);
            case NodeLog.DEAD -> dead(words);
            case NodeLog.MEMBER -> tally.observations.add(new StepStats.ObservedEvent(process, words[2], words[3]));
            case NodeLog.MEMBERS -> members.put(process, List.of(words).subList(2, words.length));
            case NodeLog.QUIET -> quiet.put(process, Integer.parseInt(words[2]));
            case NodeLog.BROKEN -> violated(process + ": " + line);
            default -> {
                // An ordinary log line of the process.
            }
        }
    }

    private void violated(String what) {
        violations.add(what);
    }

    private static long time(String[] words) {
        return Long.parseLong(words[1]);
    }

    private static int number(String[] words) {
        return Integer.parseInt(words[4]);
    }

    /** Returns the stream of the sender and station that a line names. */
    private MessageStream stream(String[] words) {
        return stream(words[2], words[3]);
    }

    private MessageStream stream(String sender, String station) {
        return streams.computeIfAbsent(
                sender + " to " + station,
                name -> new MessageStream(sender.substring(0, sender.indexOf('-')), name, this::violated));
    }

    private void sent(String[] words) {
        tally.sent++;
        stream(words).sent(number(words), time(words));
    }

    private void received(String[] words) {
        tally.received++;
        stream(words[4], words[2]).received(Integer.parseInt(words[5]), words[3]);
    }

    private void dead(String[] words) {
        if (words.length < 5) {
            tally.anonymousDeadLetters++;
        } else {
            tally.deadLetters++;
            stream(words).dead(number(words));
        }
    }

    private void ended(String process, String[] words) {
        var outcome = words[5];
        long begin = stream(words).ended(number(words));
        long took = TimeUnit.NANOSECONDS.toMillis(
                time(words) - begin - Incident.pausedNanos(incidents, process, begin, time(words)));
        tally.outcomes.merge(outcome, 1, Integer::sum);
        tally.longestAskMillis = Math.max(tally.longestAskMillis, took);
        if (took > Sender.TIMEOUT.plus(SLACK).toMillis()) {
            violated(String.join(" ", words) + ": took " + took + " ms");
        }
        if (outcome.equals(NodeLog.ANSWERED)) {
            stream(words).answered(number(words));
        } else if (outcome.startsWith(NodeLog.WRONG)) {
            violated(String.join(" ", words));
        } else if (UNHANDLED.contains(outcome.substring(NodeLog.FAILED.length()))) {
            stream(words).unhandled(number(words));
        }
    }

    // ---- current state

    boolean isReady(String process) {
        return ready.contains(process);
    }

    /** Whether a process has reported that none of its messages are in flight in this round. */
    boolean isQuiet(String process, int round) {
        return quiet.getOrDefault(process, 0) == round;
    }

    /** Returns the sorted addresses of the members, as a process sees them. */
    List<String> members(String process) {
        return members.getOrDefault(process, List.of());
    }

    StepStats tally() {
        return tally;
    }

    /** Starts a new step. */
    void begin() {
        tally = new StepStats();
    }

    // ---- at the end of a step, when nothing is in flight

    /** Whether every message was either received or reported as lost. */
    boolean isAccountedFor() {
        return lost().size() <= tally.anonymousDeadLetters;
    }

    private List<Long> lost() {
        return streams.values().stream()
                .filter(each -> !isKilled(each.process()))
                .flatMap(each -> each.lost().stream())
                .filter(each -> !isLostWithAProcess(each))
                .toList();
    }

    private boolean isKilled(String process) {
        return incidents.stream()
                .anyMatch(each -> each.killed() && each.process().equals(process));
    }

    private boolean isLostWithAProcess(long time) {
        return incidents.stream()
                .anyMatch(
                        each -> each.killed() && time > each.from() - KILL_LOSS_WINDOW.toNanos() && time <= each.to());
    }

    /** Compares the reported outcomes with the actual deliveries. */
    void settle() {
        if (!isAccountedFor()) {
            violated(lost().size() + " messages are lost without a word");
        }
        for (var stream : streams.values()) {
            tally.lost += stream.lost().size();
            stream.settle(isKilled(stream.process()));
        }
    }

    List<String> violations() {
        return violations;
    }
}
