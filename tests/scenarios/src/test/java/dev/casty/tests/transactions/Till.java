package dev.casty.tests.transactions;

import dev.casty.ActorSystem;
import dev.casty.saga.StepRefusedException;

/** The transactions of a {@link Purchase}, and the faults that a test injects into them. */
final class Till {
    enum Fault {
        NONE,
        BEFORE_TRANSACTION,
        IN_BLOCK,
        AFTER_COMMIT,
        NO_ID,
        CATCHES_REFUSAL,
        SKIPS_TRANSACTION,
        HANGS_AFTER_COMMIT,
        SECOND_TRANSACTION
    }

    static volatile Fault fault = Fault.NONE;

    /** Whether the fault refuses the step, instead of failing one attempt. */
    static volatile boolean refuses;

    static volatile String rejection = "";

    private Till() {}

    static void pay(ActorSystem system, String id) {
        failAt(Fault.BEFORE_TRANSACTION);
        try {
            if (fault == Fault.NO_ID) {
                system.transaction(AccountRef.of(system, 1)).run(tx -> {});
            }
            if (fault != Fault.SKIPS_TRANSACTION) {
                move(system, id, 1, 2, () -> failAt(Fault.IN_BLOCK));
            }
            if (fault == Fault.SECOND_TRANSACTION) {
                move(system, id, 3, 4, () -> {});
            }
        } catch (InsufficientFunds e) {
            if (fault != Fault.CATCHES_REFUSAL) {
                throw e;
            }
        } catch (IllegalStateException e) {
            rejection = String.valueOf(e.getMessage());
            throw e;
        }
        failAt(Fault.AFTER_COMMIT);
    }

    static void move(ActorSystem system, String id, int payer, int payee, Runnable halfway) {
        var from = AccountRef.of(system, payer);
        var to = AccountRef.of(system, payee);
        system.transaction(from, to).once(id).run(tx -> {
            from.within(tx).ask(new Account.Debit(100));
            halfway.run();
            to.within(tx).ask(new Account.Credit(100));
        });
        hangIfTold(system);
    }

    static void hangIfTold(ActorSystem system) {
        if (fault == Fault.HANGS_AFTER_COMMIT) {
            AccountRef.of(system, 9).ask(new Account.Misbehave(Account.How.STASH));
        }
    }

    static void failAt(Fault place) {
        if (fault == place) {
            throw refuses ? new StepRefusedException("refuses " + place) : new IllegalStateException("fails " + place);
        }
    }
}
