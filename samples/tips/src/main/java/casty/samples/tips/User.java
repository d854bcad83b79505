package casty.samples.tips;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

@Actor(refusals = Refused.class)
@Durable
@Keyed("user")
final class User {
    record Credit(long cents) {}

    record Debit(long cents) {}

    record GetBalance() {}

    record GetEmail() {}

    /** An empty address stands for none. */
    record ChangeEmail(String expected, String address) {}

    record Erase() {}

    long balance;
    String email = "";

    User(String id) {}

    @On
    long credit(Credit credit) {
        balance += credit.cents();
        return balance;
    }

    @On
    long debit(Debit debit) {
        if (debit.cents() > balance) {
            throw new Refused("the balance is too low");
        }
        balance -= debit.cents();
        return balance;
    }

    @On
    long balance(GetBalance query) {
        return balance;
    }

    @On
    String email(GetEmail query) {
        return email;
    }

    @On
    void changeEmail(ChangeEmail change) {
        if (!email.equals(change.expected())) {
            throw new Refused("the address has just been changed");
        }
        email = change.address();
    }

    @On
    void erase(Erase erase, UserContext ctx) {
        ctx.erase();
    }
}
