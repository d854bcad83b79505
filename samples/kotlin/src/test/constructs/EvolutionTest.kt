package casty.samples.kotlin.constructs

import dev.casty.ActorSystem
import dev.casty.AskException
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Migrate
import dev.casty.annotation.On
import dev.casty.annotation.StableName
import dev.casty.annotation.StateVersion
import dev.casty.journal.MemoryJournal
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

data class OldItem(val article: String, val count: Int, val coupon: String?)

data class NewItem(
    val article: String,
    val unit: String = "$article box",
    @StableName("count") val pieces: Int = 1,
    val limit: Int = pieces * 2,
    val coupon: String? = "WELCOME",
    val remark: String? = "none",
    val sizes: List<Size> = listOf(Size.LARGE),
    val supplier: BankRef? = null,
    val origin: String?,
) {
    constructor(article: String, origin: String?) : this(article = article, unit = "crate", origin = origin)

    var note: String = "new"
    val tags = mutableListOf("imported")
}

data class StrictItem(val article: String, val unit: String)

/** Has every kind of JVM type, and more parameters than fit into one of Kotlin's masks of omitted arguments. */
data class Wide<T : Comparable<T>>(
    val article: T,
    val long: Long = 1L shl 40,
    val double: Double = 0.5,
    val float: Float = 1.5f,
    val letter: Char = 'c',
    val flag: Boolean = true,
    val byte: Byte = 1,
    val short: Short = 2,
    val boxed: Int? = 3,
    val texts: Array<String> = arrayOf("a"),
    val p10: Int = 10, val p11: Int = 11, val p12: Int = 12, val p13: Int = 13,
    val p14: Int = 14, val p15: Int = 15, val p16: Int = 16, val p17: Int = 17,
    val p18: Int = 18, val p19: Int = 19, val p20: Int = 20, val p21: Int = 21,
    val p22: Int = 22, val p23: Int = 23, val p24: Int = 24, val p25: Int = 25,
    val p26: Int = 26, val p27: Int = 27, val p28: Int = 28, val p29: Int = 29,
    val p30: Int = 30, val p31: Int = 31, val p32: Int = 32, val p33: Int = 33,
    val count: Int = -1,
)

data object Show

data object ShowWide

@Actor
@Durable
@StableName("shelf")
@SuppressWarnings("CASTY-0209")
class OldShelf {
    @JvmField var item: OldItem? = null
    @JvmField var wide: OldItem? = null

    @On
    fun put(item: OldItem) {
        this.item = item
        wide = item
    }
}

@Actor
@Durable
@StableName("shelf")
class NewShelf {
    @JvmField var item: NewItem? = null
    @JvmField var wide: Wide<String>? = null

    @On
    fun showWide(query: ShowWide): Wide<String>? = wide

    @On
    fun show(query: Show): NewItem? = item
}

@Actor
@Durable
@StableName("shelf")
@SuppressWarnings("CASTY-0209")
class StrictShelf {
    @JvmField var item: StrictItem? = null

    @On
    fun show(query: Show): StrictItem? = item
}

@Actor
@Durable
@StateVersion(2)
@StableName("shelf")
@SuppressWarnings("CASTY-0209")
class MigratedShelf {
    data class V1(val item: OldItem?)

    data class V2(val label: String?)

    @JvmField var label: String? = null

    @On
    fun show(query: Show): String? = label

    companion object {
        @JvmStatic
        @Migrate(from = 1)
        fun toLabel(old: V1) = V2(old.item?.let { "${it.count} x ${it.article}" })
    }
}

data class CouponItem(val article: String, val coupon: String = "WELCOME")

@Actor
@Durable
@StableName("shelf")
@SuppressWarnings("CASTY-0209")
class CouponShelf {
    @JvmField var item: CouponItem? = null

    @On
    fun show(query: Show): CouponItem? = item
}

data class Label(val text: String?)

@Actor
@Durable
@StableName("sign")
@SuppressWarnings("CASTY-0209")
class OldSign {
    @JvmField var text: String? = "new"

    @On
    fun label(label: Label) {
        text = label.text
    }
}

@Actor
@Durable
@StableName("sign")
class NewSign {
    @JvmField var text: String = "new"

    @On
    fun show(query: Show): String = text
}

/** A data class reads what an earlier version of it wrote. */
class EvolutionTest {
    private val journal = MemoryJournal()

    private fun start() = ActorSystem.builder().journal(journal).build()

    init {
        start().use { it.actor("a", OldShelfRef.spec()).ask(OldItem("cup", 3, null)) }
    }

    @Test
    fun `new properties get their default or initial values, and a stored null stays null`() {
        val item = start().use { it.actor("a", NewShelfRef.spec()).ask(Show) }

        assertEquals(NewItem("cup", "cup box", 3, 6, null, "none", listOf(Size.LARGE), null, null), item)
        assertEquals("new" to listOf("imported"), item.note to item.tags)
    }

    @Test
    fun `a migration takes and returns data classes`() {
        assertEquals("3 x cup", start().use { it.actor("a", MigratedShelfRef.spec()).ask(Show) })
    }

    @Test
    fun `default values work for any number and type of parameters`() {
        val wide = start().use { it.actor("a", NewShelfRef.spec()).ask(ShowWide) }

        assertEquals(Wide("cup", texts = wide.texts, count = 3), wide)
        assertEquals(listOf("a"), wide.texts.toList())
    }

    @Test
    fun `a stored null is not replaced by a default value, and the failure says so`() {
        val failure = assertThrows<AskException> { start().use { it.actor("a", CouponShelfRef.spec()).ask(Show) } }

        assertTrue("CouponItem.coupon is not nullable, but the stored value is null" in failure.stackTraceToString())
    }

    @Test
    fun `an actor refuses a stored null for a property that is not nullable`() {
        start().use { it.actor("b", OldSignRef.spec()).ask(Label(null)) }

        val failure = assertThrows<AskException> { start().use { it.actor("b", NewSignRef.spec()).ask(Show) } }

        assertTrue("text of sign can't be read back: it is not nullable" in failure.stackTraceToString(), failure.stackTraceToString())
    }

    @Test
    fun `a new property that is not nullable and has no default value is named in the failure`() {
        val failure = assertThrows<AskException> { start().use { it.actor("a", StrictShelfRef.spec()).ask(Show) } }

        assertTrue("StrictItem.unit is not nullable" in failure.stackTraceToString(), failure.stackTraceToString())
    }
}
