package dev.casty.benchmarks.services;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Operations on accounts in a file journal. Each method performs one batch, and returns its size. */
final class LocalAccounts implements AutoCloseable {
    static final int MAX_ACCOUNTS = 64;

    private static final int LOOKUPS = 100_000;
    private static final int OPERATIONS_PER_SLOT = 50;
    private static final Account.Credit CREDIT = new Account.Credit(false);

    private final ActorSystem system;
    private final int inFlight;
    private final int batch;
    private final String[] owners;
    private final AccountRef[] accounts;

    /** Separate actors, so that the baseline's snapshots contain no events or request ids. */
    private final AccountRef[] baselines;

    private long credits;

    LocalAccounts(Path folder, int inFlight) {
        this.inFlight = inFlight;
        batch = inFlight * OPERATIONS_PER_SLOT;
        system = ActorSystem.builder()
                .journal(FileJournal.at(folder))
                .askTimeout(Caller.TIMEOUT)
                .build();
        owners = IntStream.range(0, Math.min(inFlight, MAX_ACCOUNTS))
                .mapToObj(i -> "customer-" + i)
                .toArray(String[]::new);
        accounts =
                Arrays.stream(owners).map(each -> AccountRef.of(system, each)).toArray(AccountRef[]::new);
        baselines = Arrays.stream(owners)
                .map(each -> AccountRef.of(system, each + "b"))
                .toArray(AccountRef[]::new);
        AlternatingRounds.verify("the initial balance", total(accounts) + total(baselines), 0);
    }

    int lookUpByKey() {
        for (int i = 0; i < LOOKUPS; i++) {
            accounts[i % owners.length] = AccountRef.of(system, owners[i % owners.length]);
        }
        return LOOKUPS;
    }

    int lookUpByName() {
        for (int i = 0; i < LOOKUPS; i++) {
            var owner = owners[i % owners.length];
            accounts[i % owners.length] = system.actor("account-" + owner, AccountRef.spec(owner));
        }
        return LOOKUPS;
    }

    int askPlainly() {
        return ask(baselines, CREDIT);
    }

    int askWithEvent() {
        return ask(accounts, new Account.Credit(true));
    }

    private int ask(AccountRef[] receivers, Account.Credit credit) {
        if (inFlight == 1) {
            IntStream.range(0, batch).forEach(_ -> receivers[0].ask(credit));
        } else {
            AskWindow.ask(inFlight, batch, i -> receivers[(int) (i % owners.length)].askAsync(credit));
        }
        return counted();
    }

    int askOnce() {
        if (inFlight == 1) {
            IntStream.range(0, batch).forEach(i -> once(i).ask(CREDIT));
        } else {
            AskWindow.ask(inFlight, batch, i -> once(i).askAsync(CREDIT));
        }
        return counted();
    }

    private AccountRef.Once once(long index) {
        return accounts[(int) (index % owners.length)].once("request-" + (credits + index));
    }

    int call() {
        AskWindow.ask(inFlight, inFlight, i -> {
            var run = new Caller.Run(List.of(owners[(int) (i % owners.length)]), OPERATIONS_PER_SLOT);
            return CallerRef.of(system, i).once("run-" + credits).askAsync(run);
        });
        return counted();
    }

    private int counted() {
        credits += batch;
        return batch;
    }

    private static long total(AccountRef[] all) {
        return Arrays.stream(all)
                .mapToLong(each -> each.ask(new Account.Balance()))
                .sum();
    }

    @Override
    public void close() {
        try (system) {
            AlternatingRounds.verify("the total balance", total(accounts) + total(baselines), credits);
        }
    }
}
