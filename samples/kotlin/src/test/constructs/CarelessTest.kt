package casty.samples.kotlin.constructs

import dev.casty.Result
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Keyed
import dev.casty.annotation.On
import dev.casty.annotation.OnResult
import dev.casty.annotation.Saga
import dev.casty.annotation.Start
import dev.casty.annotation.Step
import dev.casty.journal.MemoryJournal
import dev.casty.saga.GetStatus
import dev.casty.saga.SagaStatus
import dev.casty.saga.StepId
import dev.casty.testkit.Simulation
import java.time.Duration
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** A mail server and a bank. Careless code reaches them statically, so no signature shows them. */
object Outside {
    var isDown = false
    val payouts = mutableMapOf<String, Long>()

    fun respond() = check(!isDown) { "the service is down" }
}

data class Payout(val payee: String, val euros: Long) {
    fun pay() {
        Outside.payouts[payee] = euros
        Outside.respond()
    }
}

@Actor
@Durable
@Keyed("savings")
class Savings(owner: String) {
    data class Change(val euros: Long)

    data object GetBalance

    @JvmField var euros = 0L

    @On
    fun change(change: Change) {
        euros += change.euros
    }

    @On fun balance(query: GetBalance): Long = euros
}

@Actor
@Keyed("paymaster")
class Paymaster(private val owner: String) {
    @On
    fun change(change: Savings.Change, ctx: PaymasterContext) {
        val _ = runCatching { SavingsRef.of(ctx, owner).ask(change) }
    }
}

@Actor
@Durable
@Keyed("employer")
class Employer(name: String) {
    enum class Habit { DELIVERS, SENDS_BEFORE_READ, ASKS_HELPER, REVERSES }

    data class Approve(val habit: Habit)

    data class Pay(val habit: Habit)

    @JvmField var cash = 0L

    @On fun approve(order: Approve, ctx: EmployerContext): Unit = ctx.deliverTo(ctx.self()).send(Pay(order.habit))

    @On
    fun pay(order: Pay, ctx: EmployerContext) {
        val ada = SavingsRef.of(ctx, "ada")
        val wage = Savings.Change(100)
        cash -= wage.euros
        when (order.habit) {
            Habit.DELIVERS -> ctx.deliverTo(ada).send(wage)
            Habit.SENDS_BEFORE_READ -> {
                ada.send(wage)
                ada.ask(Savings.GetBalance)
            }
            Habit.ASKS_HELPER -> PaymasterRef.of(ctx, "ada").ask(wage)
            Habit.REVERSES -> ada.once("wage").ask(wage)
        }
        try {
            Outside.respond()
        } catch (e: IllegalStateException) {
            if (order.habit == Habit.REVERSES) ada.once("refund").ask(Savings.Change(-wage.euros))
            throw e
        }
    }

    @On fun balance(query: Savings.GetBalance): Long = cash
}

@Saga
@Keyed("subscription")
abstract class Subscription(id: String) {
    @Start fun subscribe(plan: String) {}

    @Step(undo = "refund", timeout = "1m")
    fun debit(ctx: SubscriptionContext, id: StepId) {
        SavingsRef.of(ctx, "ada").once("$id").ask(Savings.Change(-100))
        Outside.respond()
    }

    fun refund(ctx: SubscriptionContext): Unit = ctx.call(SavingsRef.of(ctx, "ada"), Savings.Change(100))

    @OnResult(Savings::class) fun changed(call: Savings.Change, result: Result<Void>) {}
}

@Saga
@Keyed("remittance")
abstract class Remittance(id: String) {
    @Start fun remit(reference: String) {}

    @Step(undo = "refund")
    fun debit(ctx: RemittanceContext): Unit = ctx.call(SavingsRef.of(ctx, "ada"), Savings.Change(-100))

    @Step(timeout = "1m") fun payOut(): Unit = Payout("bob", 100).pay()

    fun refund(ctx: RemittanceContext): Unit = ctx.call(SavingsRef.of(ctx, "ada"), Savings.Change(100))

    @OnResult(Savings::class) fun changed(call: Savings.Change, result: Result<Void>) {}
}

/** Kotlin translations of programs that `CarelessProgramsTest` generates. */
class CarelessTest {
    @Test
    fun `a delivered wage is paid once`() = simulate {
        assertEquals(listOf(-100L, 100L), payWage(Employer.Habit.DELIVERS))
        assertTrue(system().health().reasons().isEmpty())
    }

    @Test
    fun `a send before a read is rejected`() = simulate {
        assertEquals(listOf(0L, 0L), payWage(Employer.Habit.SENDS_BEFORE_READ))
        assertEquals(1, system().inspector().stuckEffects().size)
    }

    @Test
    fun `an ask through a helper is rejected even if the helper catches the exception`() = simulate {
        assertEquals(listOf(0L, 0L), payWage(Employer.Habit.ASKS_HELPER))
        assertEquals(1, system().inspector().stuckEffects().size)
    }

    @Test
    fun `a once credit that is reversed before the rethrow is reported`() = simulate {
        payWage(Employer.Habit.REVERSES)

        assertTrue(system().health().reasons().any { "Employer may lose or duplicate data" in it.text() })
    }

    @Test
    fun `the once ask of a step that times out is refunded`() = simulate {
        withOutageAndCrash { SubscriptionRef.of(system(), "1").ask("monthly") }

        assertEquals(SagaStatus.Phase.UNDONE, SubscriptionRef.of(system(), "1").ask(GetStatus()).phase())
        assertEquals(0L, savings())
    }

    @Test
    fun `a payout in a data class is not refunded after a lost response`() = simulate {
        withOutageAndCrash { RemittanceRef.of(system(), "1").ask("rent") }

        assertTrue(RemittanceRef.of(system(), "1").ask(GetStatus()).needsOperator())
        assertEquals(listOf(-100L, 100L), listOf(savings(), Outside.payouts["bob"]))
    }

    private fun simulate(test: Simulation.() -> Unit) = Simulation.run(1, MemoryJournal()) { it.test() }

    /** Returns the balances of the employer and the employee. */
    private fun Simulation.payWage(habit: Employer.Habit): List<Long> {
        withOutageAndCrash { EmployerRef.of(system(), "shop").ask(Employer.Approve(habit)) }
        return listOf(EmployerRef.of(system(), "shop").ask(Savings.GetBalance), savings())
    }

    private fun Simulation.savings(): Long = SavingsRef.of(system(), "ada").ask(Savings.GetBalance)

    private fun Simulation.withOutageAndCrash(start: () -> Unit) {
        Outside.isDown = true
        start()
        advance(Duration.ofSeconds(10))
        crash()
        advance(Duration.ofMinutes(3))
        Outside.isDown = false
        advance(Duration.ofMinutes(7))
    }
}
