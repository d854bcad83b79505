package m;

import dev.casty.annotation.StableName;
import dev.casty.spi.Generated;
import dev.casty.spi.Operation;

/**
 * The operations of {@link Wallet} as messages, for timers, reminders, calls and fakes.
 */
@Generated("dev.casty.processor")
public sealed interface WalletOp extends Operation<Wallet> permits WalletOp.Deposit, WalletOp.Expire {
    /**
     * A call of {@link Wallet#deposit}.
     */
    @StableName("m.Wallet$Deposit")
    record Deposit(long cents, String card) implements WalletOp {
        @Override
        public String name(boolean qualified) {
            return qualified ? "m.Wallet.deposit" : "Wallet.deposit";
        }

        @Override
        public String toString() {
            return "Wallet.deposit(cents=" + this.cents + ", card=<redacted>)";
        }
    }

    /**
     * A call of {@link Wallet#expire}.
     */
    @StableName("m.Wallet$Expire")
    record Expire() implements WalletOp {
        @Override
        public String name(boolean qualified) {
            return qualified ? "m.Wallet.expire" : "Wallet.expire";
        }

        @Override
        public String toString() {
            return "Wallet.expire()";
        }
    }
}
