package casty.samples.kotlin.constructs

import dev.casty.ActorSystem
import dev.casty.ReplyTo
import dev.casty.Result
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Emits
import dev.casty.annotation.Ignores
import dev.casty.annotation.Keyed
import dev.casty.annotation.On
import dev.casty.annotation.OnResult
import dev.casty.annotation.Provided
import dev.casty.annotation.RequestRetention
import dev.casty.journal.MemoryJournal
import dev.casty.stream.Emitted
import java.time.Duration
import java.util.concurrent.LinkedBlockingQueue
import java.util.concurrent.TimeUnit
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

data class ConcertId(val title: String, val day: Int)

sealed interface ConcertEvent

data class Reserved(val guest: String) : ConcertEvent

data object Confirmed : ConcertEvent

@Actor
@Durable
@Keyed("concert")
@Emits(ConcertEvent::class, to = [Usher::class])
class Concert(private val id: ConcertId) {
    data class Reserve(val guest: String)

    data object Confirm

    @JvmField var isSoldOut = false

    @On
    fun reserve(order: Reserve, ctx: ConcertContext): List<ConcertEvent> {
        if (isSoldOut) {
            ctx.refuse(IllegalStateException("${id.title} is sold out"))
            return listOf()
        }
        isSoldOut = true
        return listOf(Reserved(order.guest)).onEach(ctx::emit)
    }

    @On
    fun confirm(order: Confirm, ctx: ConcertContext) {
        ctx.emit(Confirmed)
    }
}

class GuestList {
    val lines = LinkedBlockingQueue<String>()
}

@Actor
@Keyed("usher")
@Ignores(Confirmed::class)
class Usher(private val id: ConcertId, private val guest: String, @Provided private val list: GuestList) {
    @On
    fun admit(emitted: Emitted<ConcertEvent>) {
        list.lines.add("${emitted.position().number()}: $guest in ${id.title}")
    }
}

@Actor
@Durable
@Keyed("patron")
@RequestRetention(time = "72h")
internal class Patron(private val name: String) {
    data class Attend(val concert: ConcertId)

    @JvmField var concert: ConcertRef? = null
    @JvmField var waiting: ReplyTo<String>? = null

    @On
    fun attend(order: Attend, replyTo: ReplyTo<String>, ctx: PatronContext) {
        waiting = replyTo
        concert = ConcertRef.of(ctx, order.concert)
        ctx.call(concert!!, Concert.Reserve(name), Duration.ofMinutes(1))
    }

    @OnResult(Concert::class)
    fun reserved(call: Concert.Reserve, result: Result<List<ConcertEvent>>, ctx: PatronContext) {
        when (result) {
            is Result.Done -> ctx.call(concert!!, Concert.Confirm, Duration.ofMinutes(1))
            is Result.Refused -> waiting?.send(result.reason())
            is Result.Unknown -> waiting?.send("unknown")
        }
    }

    @OnResult(Concert::class)
    internal fun confirmed(call: Concert.Confirm, result: Result<Void?>) {
        waiting?.send(if (result is Result.Done) "confirmed" else "unconfirmed")
    }
}

class ServiceTest {
    private val list = GuestList()
    private val builder =
        ActorSystem.builder().journal(MemoryJournal()).askTimeout(Duration.ofMinutes(1)).provide(GuestList::class.java, list)

    @Test
    fun `keys, calls, once requests and events work together across a restart`() {
        val concert = ConcertId("AC/DC, live", 3)
        val attend = Patron.Attend(concert)
        builder.build().use { system ->
            assertEquals("confirmed", PatronRef.of(system, "ada").once("a").ask(attend))
            assertEquals("1: ada in AC/DC, live", list.lines.poll(1, TimeUnit.MINUTES))
        }

        builder.build().use { system ->
            assertEquals("confirmed", PatronRef.of(system, "ada").once("a").ask(attend))
            assertEquals("AC/DC, live is sold out", PatronRef.of(system, "bob").once("a").ask(attend))
            assertEquals(listOf(ConcertRef.of(system, concert)), ConcertRef.all(system).toList())
        }
    }
}
