package casty.samples.kotlin.constructs

import dev.casty.ActorSystem
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.On
import dev.casty.annotation.Required
import dev.casty.codec.Packer
import dev.casty.codec.Unpacker
import dev.casty.journal.MemoryJournal
import dev.casty.spi.GeneratedRef
import io.netty.buffer.Unpooled
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

data class Fee(val cents: Long, @Required val billable: Boolean = true, @Required val tip: Long = 0)

@Actor
@Durable
class FeeCounter {
    @JvmField var cents = 0L

    @On
    fun add(fee: Fee) {
        cents += fee.cents
    }
}

/** A required property's zero or false is a value unless it is also the property's default. */
class RequiredTest {
    /** Returns whether a node that lacks a property would refuse the message. */
    private fun isRefusedWithout(property: String, fee: Fee): Boolean {
        val codec = ActorSystem.builder().journal(MemoryJournal()).build().use {
            GeneratedRef.of(it.actor("fees", FeeCounterRef.spec())).actorType().codecs().message(0)
        }
        val bytes = Unpooled.buffer()
        codec.write(Packer(bytes).forPeer(), fee)
        val reader = Unpacker(bytes)
        repeat(reader.unpackMapHeader()) {
            when (reader.unpackKey()) {
                property, "!" -> reader.skip()
                "billable" -> reader.unpackBoolean()
                else -> reader.unpackLong()
            }
        }
        return reader.ignoresRequired()
    }

    @Test
    fun `false counts if the default is true`() {
        assertEquals(true, isRefusedWithout("billable", Fee(500, billable = false)))
    }

    @Test
    fun `zero does not count if it is the default`() {
        assertEquals(listOf(false, true), listOf(0L, 1L).map { isRefusedWithout("tip", Fee(500, tip = it)) })
    }
}
