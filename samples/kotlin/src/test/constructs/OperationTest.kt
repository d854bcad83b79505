package casty.samples.kotlin.constructs

import dev.casty.ActorSystem
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Keyed
import dev.casty.annotation.On
import dev.casty.journal.MemoryJournal
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout

sealed interface Mail

data class Postcard(val grams: Int) : Mail

/** Kotlin compiles these parameter types to wildcards, unlike the same types in a data class. */
@Actor(methods = true)
@Durable
@Keyed("depot")
class Depot(private val name: String) {
    @JvmField var mail: List<Mail> = listOf()

    @On fun store(more: List<Mail>, byName: Map<String, Mail>) {
        mail = mail + more + byName.values
    }

    @On fun forward(to: DepotRef, ctx: DepotContext) {
        ctx.deliverTo(to).store(mail, mapOf("last" to Postcard(3)))
    }

    @On fun mail(): List<Mail> = mail
}

class OperationTest {
    @Test
    @Timeout(60)
    fun `collections of a sealed type can be arguments`() {
        ActorSystem.builder().journal(MemoryJournal()).build().use { system ->
            val (first, second) = listOf("a", "b").map { DepotRef.of(system, it) }
            first.store(listOf(Postcard(1)), mapOf("x" to Postcard(2)))

            first.forward(second)

            assertEquals((1..3).map(::Postcard), generateSequence(second::mail).first { it.isNotEmpty() })
        }
    }
}
