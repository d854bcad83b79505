package casty.samples.kotlin

import dev.casty.ActorSystem
import dev.casty.journal.MemoryJournal
import java.time.Duration
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout

class TabTest {
    private val system = ActorSystem.builder().journal(MemoryJournal()).build()
    private val tab = TabRef.of(system, "ada")
    private val bar = BarRef.of(system, "corner")

    @AfterEach
    fun close() = system.close()

    @Test
    fun `an operation can be called in each form`() {
        val timeout = Duration.ofMinutes(1)

        tab.send().order("tea", 1)
        assertEquals(3L, tab.order("tea", 2))
        assertEquals(7L, tab.ask(timeout).order("tea", 4))
        assertEquals(15L, tab.askAsync().order("tea", 8).join())
        assertEquals(31L, tab.askAsync(timeout).order("tea", 16).join())
        repeat(2) { assertEquals(63L, tab.once("a").order("tea", 32)) }
        assertEquals(127L, system.transaction(tab, bar).call { tx -> tab.within(tx).order("tea", 64) })
        assertEquals(127L, tab.ask(TabOp.Total()))
    }

    @Test
    fun `a nullable argument accepts null`() {
        bar.credit(5, null)

        assertEquals(5L, bar.takings())
    }

    @Test
    @Timeout(60)
    fun `a payment is delivered to the bar`() {
        tab.order("tea", 300)

        tab.pay(bar, "4111")

        assertEquals(300L, generateSequence(bar::takings).first { it > 0 })
    }

    @Test
    fun `a behavior's fallback gets the other operations, with sensitive arguments redacted`() {
        tab.pay(bar, "4111")

        val refusal = assertThrows(TabPaid::class.java) { tab.pay(bar, "4111") }

        assertEquals("too late for Tab.pay(bar=$bar, card=<redacted>)", refusal.message)
        assertEquals(0L, tab.total())
    }
}
