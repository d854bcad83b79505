package dev.casty.tests.reports;

import dev.casty.tests.reports.application.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The expected database contents after the acknowledged requests, computed without Casty. Thread-safe. */
final class Model {
    private final Map<String, Account> accounts = new TreeMap<>();
    private final List<Event> log = new ArrayList<>();
    private final List<Request.Pay> unerased = new ArrayList<>();
    private final Set<String> erasedSecrets = new TreeSet<>();

    /** The accounts that a one-way migration may have rewritten. */
    private final Set<String> migrated = new TreeSet<>();

    /** The projections whose handlers in the first release may have seen a fee, which they don't add up. */
    private final Set<String> lackingFees = new TreeSet<>();

    /** The projections that have passed sales before they included the tills. The guide requires a rebuild then. */
    private final Set<String> lackingSales = new TreeSet<>();

    /** The projections that have included the tills since their last rebuild. */
    private final Set<String> includingTills = new TreeSet<>();

    private final List<FailedErasure> failedErasures = new ArrayList<>();

    /** Whether a release with the event log has started, after which all releases log the accounts' events. */
    private boolean isLogged;

    /** An erasure that was refused when the account had this many events. */
    private record FailedErasure(String key, int events) {}

    /** The values of a line of a projection. */
    record Totals(long cents, long fees, long digest) {}

    synchronized Model copy() {
        var copy = new Model();
        copy.accounts.putAll(accounts);
        copy.log.addAll(log);
        copy.failedErasures.addAll(failedErasures);
        copy.unerased.addAll(unerased);
        copy.erasedSecrets.addAll(erasedSecrets);
        copy.migrated.addAll(migrated);
        copy.lackingFees.addAll(lackingFees);
        copy.lackingSales.addAll(lackingSales);
        copy.includingTills.addAll(includingTills);
        copy.isLogged = isLogged;
        return copy;
    }

    synchronized void started(ReleaseShape release) {
        isLogged |= release.logsEvents();
    }

    synchronized void acknowledged(Request request, ReleaseShape handler) {
        var key = request.key();
        var before = account(key);
        if (isLogged) {
            Event.of(request, before, handler).ifPresent(log::add);
        }
        accounts.put(key, before.after(request, handler));
        if (request instanceof Request.Pay pay) {
            unerased.add(pay);
        } else if (request instanceof Request.Forget) {
            log.replaceAll(each -> each.isOfAccount(key) ? each.erased() : each);
            unerased.stream().filter(each -> each.key().equals(key)).forEach(each -> erasedSecrets.add(each.secret()));
            unerased.removeIf(each -> each.key().equals(key));
        }
    }

    synchronized void refused(Request request) {
        if (request instanceof Request.Forget) {
            failedErasures.add(
                    new FailedErasure(request.key(), history(request.key()).size()));
        }
    }

    synchronized void activated(String key, ReleaseShape release) {
        if (release.has(Change.MIGRATES_ONE_WAY)) {
            migrated.add(key);
        }
    }

    /** Records that a release's projections may process the log as it is now. */
    synchronized void ran(ReleaseShape release) {
        for (var each : release.projections()) {
            if (!release.has(Change.ADDS_COMPONENTS) && log.stream().anyMatch(event -> event.fee() != 0)) {
                lackingFees.add(each.name());
            }
            if (each.includesTills()) {
                includingTills.add(each.name());
            } else if (!includingTills.contains(each.name()) && hasLogged(Event.SOLD)) {
                lackingSales.add(each.name());
            }
        }
    }

    synchronized void rebuilt(String projection) {
        List.of(lackingFees, lackingSales, includingTills).forEach(each -> each.remove(projection));
    }

    synchronized Account account(String key) {
        return accounts.getOrDefault(key, Account.empty(key));
    }

    /** Returns all accounts that were ever used. A deleted one has no changes. */
    synchronized List<Account> accounts() {
        return List.copyOf(accounts.values());
    }

    synchronized List<Event> history(String key) {
        return log.stream().filter(each -> each.isOfAccount(key)).toList();
    }

    /** An erasure rewrites the log before it commits, so a failed one may have erased the events that it found. */
    synchronized List<List<Event>> historiesAfterFailedErasures(String key) {
        var histories = new ArrayList<List<Event>>();
        for (var each : failedErasures) {
            if (each.key().equals(key)) {
                var events = new ArrayList<>(history(key));
                events.subList(0, each.events()).replaceAll(Event::erased);
                histories.add(events);
            }
        }
        return histories;
    }

    synchronized boolean hasLogged(String type) {
        return log.stream().anyMatch(each -> each.type().equals(type));
    }

    synchronized Set<String> erasedSecrets() {
        return Set.copyOf(erasedSecrets);
    }

    synchronized boolean isUnreadable(String key, ReleaseShape release) {
        return release.number() == 1 && migrated.contains(key);
    }

    synchronized boolean lacksFees(String projection) {
        return lackingFees.contains(projection);
    }

    synchronized boolean lacksSales(String projection) {
        return lackingSales.contains(projection);
    }

    synchronized boolean hasIncludedTills(String projection) {
        return includingTills.contains(projection);
    }

    /** Adds up the log, by the names of the lines. */
    synchronized Map<String, Totals> lines(ProjectionShape projection) {
        var lines = new TreeMap<String, Totals>();
        for (var each : log) {
            if (!each.type().equals(Event.CLOSED)) {
                var name = (each.type().equals(Event.SOLD) ? "Till " : "Account ")
                        + (projection.sharesLines() ? String.valueOf(each.cents() % 3) : each.key());
                var before = lines.getOrDefault(name, new Totals(0, 0, 0));
                long digest =
                        before.digest() * (projection.sharesLines() ? 1 : Report.DIGEST_FACTOR) + each.cents() + 1;
                lines.put(
                        name,
                        new Totals(
                                before.cents() + (each.type().equals(Event.REFUNDED) ? -each.cents() : each.cents()),
                                before.fees() + each.fee(),
                                digest % Report.DIGEST_MODULUS));
            }
        }
        return lines;
    }
}
