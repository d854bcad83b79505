package casty.samples.kotlin

import dev.casty.Behavior
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Keyed
import dev.casty.annotation.On
import dev.casty.annotation.Required
import dev.casty.annotation.Sensitive
import dev.casty.annotation.StableName

class TabPaid(message: String) : RuntimeException(message)

// region bar
@Actor(methods = true)
@Durable
@Keyed("bar")
class Bar(private val name: String) {
    @JvmField
    var takings: Long = 0

    @On
    fun credit(cents: Long, note: String?) {
        takings += cents
    }

    @On
    fun takings(): Long = takings
}
// endregion bar

/** What a guest owes. It accepts no orders once it is paid. */
@Actor(methods = true, refusals = [TabPaid::class])
@Durable
@Keyed("tab")
class Tab(private val guest: String) {
    @JvmField
    var total: Long = 0

    @On
    fun order(@StableName("article") drink: String, @Required cents: Long): Long {
        total += cents
        return total
    }

    @On
    fun total(): Long = total

    @On
    fun pay(bar: BarRef, @Sensitive card: String, ctx: TabContext) {
        ctx.deliverTo(bar).credit(total, guest)
        total = 0
        ctx.become(Paid())
    }

    class Paid : Behavior {
        @On
        fun total(): Long = 0

        @On(TabOp::class)
        fun other(operation: TabOp, ctx: TabContext) {
            ctx.refuse(TabPaid("too late for $operation"))
        }
    }
}
