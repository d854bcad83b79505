package dev.casty.spring;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/** An actor with operations, a bean and a refusal. */
@Actor(methods = true, refusals = Wallet.OverdraftException.class)
@Durable
@Keyed("wallet")
final class Wallet {

    @ResponseStatus(HttpStatus.PAYMENT_REQUIRED)
    static final class OverdraftException extends RuntimeException {
        private static final long serialVersionUID = 1;

        OverdraftException(String message) {
            super(message);
        }
    }

    private final String owner;
    private final transient Till.Bank bank;
    long balance;

    Wallet(String owner, @Provided Till.Bank bank) {
        this.owner = owner;
        this.bank = bank;
    }

    @On
    void deposit(long cents) {
        balance += cents;
    }

    @On
    long withdraw(long cents) {
        if (cents > balance) {
            throw new OverdraftException("only " + balance + " cents are left");
        }
        bank.charge(owner, Math.toIntExact(cents));
        balance -= cents;
        return balance;
    }

    @On
    long balance() {
        return balance;
    }
}
