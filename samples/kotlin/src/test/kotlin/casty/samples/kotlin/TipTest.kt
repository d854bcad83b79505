package casty.samples.kotlin

import dev.casty.ActorSystem
import dev.casty.journal.MemoryJournal
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Test

class TipTest {
    @Test
    fun `a tip and its fee are paid once or not at all`() {
        ActorSystem.builder().journal(MemoryJournal()).build().use { system ->
            val wallets = listOf("ada", "bob", "platform").map { WalletRef.of(system, it) }
            val (reader, author) = wallets
            reader.ask(Change(200))

            repeat(2) { assertEquals(95L, system.tip(reader, author, 100, "a")) }
            assertThrows(InsufficientFunds::class.java) { system.tip(reader, author, 91, "b") }

            assertEquals(listOf(95L, 100L, 5L), wallets.map { it.ask(Change(0)) })
        }
    }
}
