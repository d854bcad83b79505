package casty.samples.kotlin.constructs

import casty.samples.kotlin.constructs.errors.Frozen
import dev.casty.ActorSystem
import dev.casty.Behavior
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.On
import dev.casty.annotation.OnStart
import dev.casty.journal.MemoryJournal
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Test

data class Withdraw(val cents: Int) {
    val euros = cents / 100
}

data class SwitchTo(val bank: BankRef)

data object Close

class Overdrawn(val missing: Int) : RuntimeException("$missing cents are missing")

@Actor
class Bank @JvmOverloads constructor(private var balance: Int = 100) {
    @On
    fun withdraw(order: Withdraw): Int? = when {
        order.euros > 1000 -> throw Frozen(3)
        order.cents > balance -> throw Overdrawn(order.cents - balance)
        else -> (balance - order.cents).also { balance = it }.takeIf { it > 0 }
    }
}

@Actor
@Durable
internal class Teller(@JvmField var bank: BankRef) {
    @Transient private var name = ""

    @OnStart
    fun start(ctx: TellerContext) {
        name = ctx.self().path()
    }

    @On
    internal fun withdraw(order: Withdraw): String = "$name: ${bank.ask(order)}"

    @On
    @JvmName("switchBank")
    fun switch(order: SwitchTo) {
        bank = order.bank
    }

    @On
    fun Close.close(ctx: TellerContext): Unit = ctx.become(Closed("holiday"))

    class Closed(@JvmField val reason: String) : Behavior {
        @On
        fun withdraw(order: Withdraw): String = "closed: $reason"
    }
}

data class Collect(val item: String)

@Actor
@Durable
class Collector {
    @On
    fun collect(order: Collect, ctx: CollectorContext): Int {
        ctx.become(Collecting(mutableListOf(order.item)))
        return 1
    }

    class Collecting(@JvmField val items: MutableList<String>) : Behavior {
        @On
        fun collect(order: Collect): Int = items.apply { add(order.item) }.size
    }
}

/** Kotlin actors can use refs, contexts and behaviors with the documented build. */
class ActorTest {
    private val journal = MemoryJournal()

    private fun start() = ActorSystem.builder().journal(journal).build()

    private fun teller(system: ActorSystem) = system.actor("tom", TellerRef.spec(system.actor("a", BankRef.spec())))

    @Test
    fun `constructors and messages take refs, and hooks take the context`() = start().use { system ->
        val teller = teller(system)
        assertEquals("/tom: 70", teller.ask(Withdraw(30)))

        teller.ask(SwitchTo(system.actor("b", BankRef.spec(500))))
        assertEquals("/tom: 470", teller.ask(Withdraw(30)))
    }

    @Test
    fun `a nested behavior survives a restart`() {
        start().use { teller(it).ask(Close) }

        assertEquals("closed: holiday", start().use { teller(it).ask(Withdraw(1)) })
    }

    @Test
    fun `a change to a mutable val of a behavior survives a restart`() {
        start().use { system -> repeat(2) { system.actor("c", CollectorRef.spec()).ask(Collect("cup")) } }

        assertEquals(3, start().use { it.actor("c", CollectorRef.spec()).ask(Collect("cup")) })
    }

    @Test
    fun `a reply may be null`() = start().use { assertNull(it.actor("a", BankRef.spec(100)).ask(Withdraw(100))) }

    @Test
    fun `exceptions in the actor's package and imports have codecs`() {
        val exceptions = BankDispatch.TYPE.codecs().exceptions().map { it.type() }

        assertEquals(setOf(Overdrawn::class.java, Frozen::class.java), exceptions.toSet())
    }
}
