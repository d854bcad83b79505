package casty.samples.kotlin

import dev.casty.ActorSystem
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Keyed
import dev.casty.annotation.On

private const val FEE = 5L

data class Change(val cents: Long)

class InsufficientFunds(message: String) : RuntimeException(message)

@Actor(refusals = [InsufficientFunds::class])
@Durable
@Keyed("wallet")
class Wallet(private val owner: String) {
    @JvmField
    var balance: Long = 0

    @On
    fun change(change: Change): Long {
        if (balance + change.cents < 0) throw InsufficientFunds("$owner has only $balance cents")
        balance += change.cents
        return balance
    }
}

// region tip
fun ActorSystem.tip(reader: WalletRef, author: WalletRef, cents: Long, requestId: String): Long {
    val platform = WalletRef.of(this, "platform")
    return transaction(reader, author, platform).once(requestId).call { tx ->
        author.within(tx).ask(Change(cents))
        platform.within(tx).ask(Change(FEE))
        reader.within(tx).ask(Change(-cents - FEE))
    }
}
// endregion tip
