package dev.casty.tests.handover;

import dev.casty.tests.handover.bank.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The oracle for a receiver that is not durable: it gets every message, in order, and few of them again. */
final class Mails {
    static final String FILE = "mails.txt";

    /** A channel's latest mail may be repeated whenever the other instance takes charge: at its start, its end, and twice around a pause. */
    private static final int MAX_REPEATS = 5;

    private record Mail(String channel, int number, String instance) {
        @Override
        public String toString() {
            return number + " by " + instance;
        }
    }

    private final Map<String, List<Mail>> channels;

    Mails(List<String> lines) {
        channels = lines.stream()
                .map(line -> line.split(" ", -1))
                .map(words -> new Mail(words[0], Integer.parseInt(words[1]), words[2]))
                .collect(Collectors.groupingBy(Mail::channel));
    }

    /** Checks the mails of a request, reports a gap as {@code ifMissing}, and returns the number of repeats. */
    int check(Request request, Plan plan, Findings findings, Findings.Kind ifMissing) {
        var mails = channels.getOrDefault(request.id(), List.of());
        var copies = mails.stream().collect(Collectors.toMap(Mail::number, _ -> 1, Integer::sum));
        var description = "%s sent %d mails to %d of %d readers"
                .formatted(request.id(), mails.size(), copies.size(), request.amount());
        if (copies.size() < request.amount()) {
            findings.add(ifMissing, description);
        }
        int repeats = mails.size() - copies.size();
        if (repeats > MAX_REPEATS) {
            findings.add(Findings.Kind.REPEATED_MAILS, description);
        }
        // Nothing can fence off a handler that was about to send its mail when its process was paused.
        var late = late(mails);
        if (late.size() > (plan.hasPause() ? 1 : 0)) {
            findings.add(Findings.Kind.REORDERED_MAILS, request.id() + " sent " + late.getFirst());
        }
        return repeats;
    }

    private static List<String> late(List<Mail> mails) {
        var late = new ArrayList<String>();
        Mail newest = null;
        for (var mail : mails) {
            if (newest != null && mail.number() < newest.number()) {
                late.add(mail + " after " + newest);
            } else {
                newest = mail;
            }
        }
        return late;
    }
}
