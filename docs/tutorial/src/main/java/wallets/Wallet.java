package wallets;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Queryable;

@Actor(Wallet.Message.class)
@Durable
@Keyed("wallet")
@Queryable
final class Wallet {
    sealed interface Message {}

    record GetBalance() implements Message {}

    record Deposit(int cents) implements Message {}

    record Transfer(WalletRef to, int cents) implements Message {}

    record Credit(int cents) implements Message {}

    final String owner;
    long balance;

    Wallet(String owner) {
        this.owner = owner;
    }

    @On
    long getBalance(GetBalance query) {
        return balance;
    }

    @On
    long deposit(Deposit deposit) {
        balance += deposit.cents();
        return balance;
    }

    @On
    void transfer(Transfer transfer, ReplyTo<Long> reply, WalletContext ctx) {
        if (transfer.cents() > balance) {
            reply.fail(new InsufficientFundsException(balance));
            return;
        }
        balance -= transfer.cents();
        ctx.deliverTo(transfer.to()).send(new Credit(transfer.cents()));
        reply.send(balance);
    }

    @On
    void credit(Credit credit) {
        balance += credit.cents();
    }
}
