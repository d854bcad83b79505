package diagnostics

import dev.casty.ActorRef
import dev.casty.Recipient
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.On
import dev.casty.annotation.Provided
import java.math.BigDecimal
import java.time.Clock
import java.util.concurrent.atomic.AtomicLong

data class Tally(var count: Int)

data class Ledger(val tally: Tally)

data class Holder<T>(val value: T)

data class Chain(val next: Chain?, val names: List<String>)

sealed interface Slot {
    data object Empty : Slot

    data class Filled(val items: MutableSet<String>) : Slot
}

interface Meter {
    var count: Int
}

// warning [CASTY-0212] Library.books is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.loans is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.sizes is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.ledger is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.tallies is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.holder is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.slot is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.counter is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.total is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.default is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.copied is not persisted, so a restart loses any changes to its contents
// warning [CASTY-0212] Library.inherited is not persisted, so a restart loses any changes to its contents
// shows in Ledger.tally, Tally.count is a var
// shows help: if it is state, declare it as @JvmField var;
@Actor
@Durable
class Library(
    @JvmField val books: MutableList<String>,
    private val loans: HashMap<String, Int>,
    private val sizes: IntArray,
    private val ledger: Ledger,
    private val tallies: List<Tally>,
    private val holder: Holder<Tally>,
    private val slot: Slot,
    private val counter: Meter,
    private val total: AtomicLong,
    private val default: MutableList<String>,
    copied: List<String>,
    inherited: MutableList<String>,
) : Building(inherited), Meter by counter {
    private val copied = copied.toMutableList()

    @On fun ping(ping: Ping) {}
}

open class Building(protected val inherited: MutableList<String>)

/** None of these properties loses a change that its declaration doesn't announce. */
@Actor
@Durable(exclude = ["excluded"])
class Configured(
    private val names: List<String>,
    private val price: BigDecimal,
    private val pattern: Regex,
    private val chain: Chain,
    private val order: Comparator<Tally>,
    private val report: (Tally) -> Unit,
    private val callbacks: List<Runnable>,
    private val peer: ActorRef,
    private val recipient: Recipient<Tally>,
    @Provided private val shared: MutableList<String>,
    @Transient private val cache: MutableMap<String, Int>,
    private val excluded: Tally,
    @JvmField var state: MutableList<String>,
    initial: List<String>,
) {
    @JvmField val renamed = initial.toMutableList()

    @On fun ping(ping: Ping) {}
}

@Actor
@Durable
@SuppressWarnings("CASTY-0212")
class Suppressed(private val key: ByteArray) {
    @On fun ping(ping: Ping) {}
}

@Actor
class NotDurable(private val books: MutableList<String>) {
    @On fun ping(ping: Ping) {}
}

@Actor
@Durable
class Capturing(books: MutableList<String>) {
    // error [CASTY-0201] add cannot be persisted: Function1 is neither sealed nor a data class
    private val add = { book: String -> books.add(book) }

    // error [CASTY-0201] shelf is a delegated property, which cannot be persisted
    private val shelf by lazy { books }

    @On fun ping(ping: Ping) {}
}

// warning [CASTY-0231] Delegating delegates an interface to an object that is not serialized
@Actor
@Durable
class Delegating(counter: Meter) : Meter by counter {
    @On fun ping(ping: Ping) {}
}

// error [CASTY-0414] AllDefaults.clock is @Provided, so its default value is not used as a fallback
// shows in Kotlin: property clock of class diagnostics.AllDefaults
@Actor
class AllDefaults(@Provided private val clock: Clock = Clock.systemUTC()) {
    @On fun ping(ping: Ping) {}
}

// warning [CASTY-0421] OneDefault.clock is @Provided, so its default value is not used as a fallback
@Actor
class OneDefault(private val id: String, @Provided private val clock: Clock? = Clock.systemUTC()) {
    @On fun ping(ping: Ping) {}
}
