package dev.casty.tests.durable;

import dev.casty.AskException;
import dev.casty.Supervision;
import dev.casty.SystemEvent;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A random scenario for two vaults, which interleaves requests, disk activity and deferred replies. */
final class VaultScenario {
    static final List<String> NAMES = List.of("ada", "bob");
    /** Long enough in virtual time that no ask times out. */
    private static final Duration LONG = Duration.ofDays(1);

    private static final int STEPS = 60;
    /** This ask is never answered if the vault stops before the continuation runs. */
    private static final String ADD_LATER = "AddLater";

    private final Simulation simulation;
    private final SlowJournal journal;
    private final Chronicle chronicle;
    private final SplittableRandom random;
    private final Supervision supervision;
    private final LedgerRef ledger;
    private final PuppetRef disk;
    private final PuppetRef replier;
    private final PuppetRef helper;

    private final Map<CompletableFuture<?>, String> asks = new LinkedHashMap<>();
    private final Map<String, Integer> outcomes = new LinkedHashMap<>();
    private final List<String> told = new ArrayList<>();

    VaultScenario(Simulation simulation, SlowJournal journal, Chronicle chronicle) {
        this.simulation = simulation;
        this.journal = journal;
        this.chronicle = chronicle;
        random = new SplittableRandom(simulation.seed() * 31);
        supervision = Supervision.restart().maxRestarts(random.nextBoolean() ? 2 : 1_000);
        var system = simulation.system();
        ledger = system.actor("ledger", LedgerRef.spec());
        disk = system.actor("disk", PuppetRef.spec(new Script()));
        replier = system.actor("replier", PuppetRef.spec(new Script()));
        helper = system.actor("helper", PuppetRef.spec(new Script()));
        system.events().subscribe(SystemEvent.HookFailed.class, failed -> {
            if (!failed.hook().equals("ctx.pipeToSelf")) {
                chronicle.violation(failed.toString());
            }
        });
    }

    void run() {
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> sendRandomRequest(NAMES.get(random.nextInt(NAMES.size())));
                case 3, 4, 5 -> useDisk();
                case 6 -> answerSomething();
                default -> simulation.advance(Duration.ofMillis(random.nextInt(4)));
            }
        }
        if (random.nextInt(20) == 0) {
            // Closing the journal rejects its unwritten entries, and some replies arrive only after that.
            simulation.system().close();
        } else {
            journal.writeAll();
            simulation.advance(Duration.ofSeconds(1));
            unlockAll();
            checkLedger();
        }
        answerAll();
        simulation.advance(Duration.ofSeconds(1));
    }

    /** Unlocks the vaults, because stashed messages would otherwise wait forever. */
    private void unlockAll() {
        for (var name : NAMES) {
            ask(name, "Unlock", vault(name).askAsync(new Vault.Unlock(), LONG));
        }
        simulation.advance(Duration.ofSeconds(1));
    }

    private VaultRef vault(String name) {
        return simulation.system().actor(name, VaultRef.spec(chronicle).supervision(supervision));
    }

    private void sendRandomRequest(String name) {
        var vault = vault(name);
        switch (random.nextInt(22)) {
            case 0, 1, 2 -> ask(name, "Add", vault.askAsync(new Vault.Add(mark()), LONG));
            case 3, 4 -> ask(name, "Read", vault.askAsync(new Vault.Read(), LONG));
            case 5, 6 -> ask(name, "Tell", vault.askAsync(new Vault.Tell(mark(), ledger), LONG));
            case 7 -> ask(name, "Fail", vault.askAsync(new Vault.Fail(mark(), ledger), LONG));
            case 8, 9 -> ask(name, "Defer", vault.askAsync(new Vault.Defer(mark()), LONG));
            case 10 -> ask(name, "Stage", vault.askAsync(new Vault.Stage(mark()), LONG));
            case 11, 12 ->
                ask(name, "AskOut", vault.askAsync(new Vault.AskOut(mark(), helper, random.nextInt(4)), LONG));
            case 13 -> relay(name, vault);
            case 14 -> delete(name, vault);
            case 15 -> ask(name, "Lock", vault.askAsync(new Vault.Lock(chronicle.mark("locked", false)), LONG));
            case 16, 17 -> ask(name, "Unlock", vault.askAsync(new Vault.Unlock(), LONG));
            case 18 -> ask(name, ADD_LATER, vault.askAsync(new Vault.AddLater(mark(), false), LONG));
            case 19 ->
                ask(name, ADD_LATER, vault.askAsync(new Vault.AddLater(chronicle.mark("locked", false), true), LONG));
            case 20 -> vault.send(new Vault.AddSoon(mark(), random.nextInt(4)));
            default -> {
                if (random.nextInt(3) == 0) {
                    simulation.system().stop(vault);
                }
            }
        }
    }

    private String mark() {
        return chronicle.mark("mark", random.nextInt(15) == 0);
    }

    private void ask(String name, String what, CompletableFuture<String> reply) {
        var key = "/" + name;
        int since = chronicle.stateCount(key);
        asks.put(reply, what + " of " + key);
        var _ = reply.whenComplete((text, failure) -> {
            if (failure == null) {
                note("answered");
                chronicle.seen(text, key, since, "the reply to " + what);
                if (what.equals("Tell")) {
                    told.add(text);
                }
            } else {
                note(failure);
                seenIn(failure, key, since);
            }
        });
    }

    /** Checks the state that a failing handler has included in its exception. */
    private void seenIn(Throwable failure, String key, int since) {
        var message = String.valueOf(failure.getMessage());
        int from = message.indexOf('<');
        if (from >= 0 && message.startsWith(key + " failed while handling")) {
            chronicle.seen(message.substring(from + 1, message.lastIndexOf('>')), key, since, "a failure");
        }
    }

    private void relay(String name, VaultRef vault) {
        var promise = any(chronicle.promises);
        if (promise != null) {
            ask(name, "Answer", vault.askAsync(new Vault.Answer(mark(), promise), LONG));
        }
    }

    private void delete(String name, VaultRef vault) {
        var key = "/" + name;
        int since = chronicle.stateCount(key);
        var reply = vault.askAsync(new Vault.Delete(), LONG);
        asks.put(reply, "Delete of " + key);
        var _ = reply.whenComplete((nothing, failure) -> {
            if (failure == null) {
                note("deleted");
                chronicle.seenDeleted(key, since);
            } else {
                note(failure);
            }
        });
    }

    private void note(Throwable failure) {
        var cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (!(cause instanceof AskException)) {
            chronicle.violation("an ask ended with " + cause);
        }
        note(cause.getClass().getSimpleName());
    }

    private void note(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    // ---- the disk and other actors

    private void useDisk() {
        int what = random.nextInt(12);
        var key = "/" + NAMES.get(random.nextInt(NAMES.size()));
        Puppet.Action action = switch (what) {
            case 0 -> ctx -> journal.refuseNext("no space left");
            case 1, 2, 3 -> ctx -> journal.write(key);
            default -> ctx -> journal.write();
        };
        disk.send(new Puppet.Act(action));
    }

    private void answerSomething() {
        var promise = any(chronicle.promises);
        if (promise != null) {
            replier.send(new Puppet.Act(ctx -> promise.keep()));
        }
        var stage = any(new ArrayList<>(chronicle.stages.keySet()));
        if (stage != null) {
            var text = chronicle.stages.get(stage);
            replier.send(new Puppet.Act(ctx -> stage.complete(text)));
        }
    }

    private <T> @Nullable T any(List<T> all) {
        return all.isEmpty() ? null : all.get(random.nextInt(all.size()));
    }

    private void answerAll() {
        chronicle.promises.forEach(Vault.Promise::keep);
        chronicle.stages.forEach(CompletableFuture::complete);
    }

    // ---- invariants

    /** Checks that the ledger has exactly one line for each acknowledged {@code Tell}, and no others. */
    private void checkLedger() {
        var lines = ledger.ask(new Ledger.All());
        if (!lines.stream().sorted().toList().equals(told.stream().sorted().toList())) {
            chronicle.violation("the ledger was told " + lines + ", but the askers know of " + told);
        }
    }

    List<String> unanswered() {
        return asks.entrySet().stream()
                .filter(each -> !each.getKey().isDone() && !each.getValue().startsWith(ADD_LATER))
                .map(Map.Entry::getValue)
                .toList();
    }

    Map<String, Integer> outcomes() {
        return outcomes;
    }
}
