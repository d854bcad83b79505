package casty.samples.kotlin.constructs

import dev.casty.ActorFailedException
import dev.casty.ActorSystem
import dev.casty.Result
import dev.casty.annotation.Actor
import dev.casty.annotation.Await
import dev.casty.annotation.Durable
import dev.casty.annotation.Emits
import dev.casty.annotation.End
import dev.casty.annotation.EventLog
import dev.casty.annotation.Indexed
import dev.casty.annotation.Keyed
import dev.casty.annotation.Limit
import dev.casty.annotation.On
import dev.casty.annotation.OnResult
import dev.casty.annotation.Projection
import dev.casty.annotation.Provided
import dev.casty.annotation.Saga
import dev.casty.annotation.Sensitive
import dev.casty.annotation.Sleep
import dev.casty.annotation.Start
import dev.casty.annotation.Step
import dev.casty.annotation.View
import dev.casty.journal.MemoryJournal
import dev.casty.saga.GetResult
import dev.casty.saga.StepId
import dev.casty.saga.StepRefusedException
import dev.casty.stream.Logged
import java.time.Duration
import java.util.concurrent.CopyOnWriteArrayList
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class Couriers {
    val log = CopyOnWriteArrayList<String>()
}

@Actor
@Durable
@Keyed("deposit")
@Emits(Deposit.Taken::class)
@EventLog
class Deposit(owner: String) {
    data class Take(val cents: Long, val name: String)

    data class Taken(val cents: Long, @Sensitive val name: String?)

    data class Row(@Indexed val cents: Long)

    data object Forget

    @JvmField var cents = 1_000L

    @View fun row() = Row(cents)

    @On
    fun take(take: Take, ctx: DepositContext) {
        cents -= take.cents
        ctx.emit(Taken(take.cents, take.name))
    }

    @On fun forget(forget: Forget, ctx: DepositContext): Unit = ctx.erase()
}

@Projection("takings", of = [Deposit::class])
class Takings(private val seen: MutableList<String>) {
    @On
    fun taken(taken: Logged<Deposit.Taken>) {
        seen += "${taken.key()} ${taken.event().cents}"
    }
}

/** The steps are not in alphabetical order, so the test shows that the stubs keep the order of the source. */
@Saga
@Keyed("shipment")
abstract class Shipment(private val id: String) {
    data class Order(val city: String)

    data class Sign(val by: String)

    @JvmField var city = ""

    @JvmField var signedBy = ""

    @Start
    fun order(order: Order) {
        city = order.city
    }

    @Step(undo = "refund")
    fun withdraw(ctx: ShipmentContext): Unit = ctx.call(DepositRef.of(ctx, id), Deposit.Take(100, "Ada"))

    @Step(undo = "recall")
    @Limit(name = "couriers", concurrent = 1)
    internal fun pickUp(@Provided couriers: Couriers, step: StepId) {
        couriers.log += "$step"
    }

    @Sleep fun drive(): Duration = Duration.ofMillis(1)

    @Step(pointOfNoReturn = true)
    fun deliver() {
        if (city == "Atlantis") throw StepRefusedException("no such city")
    }

    @Await(timeout = "8h", `when` = "needsSignature")
    fun acknowledge(sign: Sign) {
        signedBy = sign.by
    }

    @End fun receipt(): String = "$city, $signedBy"

    @OnResult(Deposit::class) fun taken(call: Deposit.Take, result: Result<Void>) {}

    fun refund(ctx: ShipmentContext): Unit = ctx.call(DepositRef.of(ctx, id), Deposit.Take(-100, "Ada"))

    internal fun recall(@Provided couriers: Couriers) {
        couriers.log += "recalled"
    }

    internal fun needsSignature() = city != "Rome"
}

class WorkflowTest {
    private val couriers = Couriers()
    private val system =
        ActorSystem.builder()
            .askTimeout(Duration.ofMinutes(1))
            .journal(MemoryJournal())
            .provide(Couriers::class.java, couriers)
            .build()

    @AfterEach fun close() = system.close()

    @Test
    fun `a saga runs its steps in source order, and undoes them in reverse`() {
        val signed = ShipmentRef.of(system, "1")
        signed.ask(Shipment.Order("Oslo"))
        signed.ask(Shipment.Sign("Bob"))
        assertEquals("Oslo, Bob", signed.ask(GetResult()))

        val lost = ShipmentRef.of(system, "2")
        lost.ask(Shipment.Order("Atlantis"))
        assertThrows<ActorFailedException> { lost.ask(GetResult()) }

        assertEquals(listOf("shipment-1/pickUp", "shipment-2/pickUp", "recalled"), couriers.log)
        assertEquals(listOf("1"), DepositRef.view(system).centsLessThan(1_000).page(10).items().map { it.key() })
    }

    @Test
    fun `erased events are projected without their sensitive properties`() {
        val deposit = DepositRef.of(system, "ada")
        deposit.ask(Deposit.Take(5, "Ada"))
        deposit.ask(Deposit.Forget)
        val seen = CopyOnWriteArrayList<String>()
        system.projections().start(TakingsProjector(Takings(seen)))

        assertTrue(system.projections().await("takings", Duration.ofMinutes(1)))
        assertEquals(listOf("ada 5"), seen)
        assertEquals(listOf(Deposit.Taken(5, null)), deposit.history().page(10).items().map { it.event() })
    }
}
