package wallets;

import org.springframework.stereotype.Component;

/** Stands in for the client of a bank's API, which pays once for each idempotency key. */
@Component
class Bank {
    String transfer(String idempotencyKey, String account, Amount amount) {
        if (account.equals("closed")) {
            throw new RefusedException("The bank account is closed");
        }
        return amount.cents() + " cents to " + account + ", reference " + idempotencyKey;
    }
}
