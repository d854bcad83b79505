package diagnostics

import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.On
import dev.casty.annotation.StableName
import java.util.UUID
import kotlin.properties.Delegates
import kotlin.time.Duration

// error [CASTY-0201] rental cannot be persisted: Rental.time has the value class kotlin.time.Duration as its type, which hides it from Java
// shows name an @EncodedBy codec for Rental
// shows @Durable(exclude = ["rental"])
data class Rental(val bike: String, val time: Duration) {
    constructor(bike: String) : this(bike, Duration.ZERO)
}

// error [CASTY-0201] unsigned cannot be persisted: Unsigned.count has the value class kotlin.UInt as its type, which hides it from Java
data class Unsigned(val name: String) {
    var count: UInt = 0u
}

// error [CASTY-0201] ids cannot be persisted: Id is a value class, which Java code cannot create
@JvmInline value class Id(val text: String)

// error [CASTY-0201] plain cannot be persisted: Plain is not a data class
class Plain(val name: String)

// error [CASTY-0201] shape cannot be persisted: Shape is neither sealed nor a data class
interface Shape

// error [CASTY-0201] factory cannot be persisted: Factory.Companion is a companion object
class Factory {
    companion object
}

// error [CASTY-0201] secret cannot be persisted: Secret.code is not visible to generated code
data class Secret(private val code: Int)

// error [CASTY-0201] guarded cannot be persisted: Guarded has a private primary constructor
@ConsistentCopyVisibility
data class Guarded private constructor(val code: Int) {
    constructor(text: String) : this(text.length)
}

// error [CASTY-0201] counter cannot be persisted: Counter.hits is a var that is not visible to generated code
data class Counter(val name: String) {
    private var hits = 0
}

// error [CASTY-0201] gauge cannot be persisted: Gauge.level is a var with a custom or private accessor
data class Gauge(val name: String) {
    var level = 0
        private set
}

// error [CASTY-0201] doubler cannot be persisted: Doubler.level is a var with a custom or private accessor
data class Doubler(val name: String) {
    var level = 0
        set(value) {
            field = value * 2
        }
}

// error [CASTY-0201] observed cannot be persisted: Observed.level is a delegated var
data class Observed(val name: String) {
    var level: Int by Delegates.notNull()
}

// error [CASTY-0201] renamed cannot be persisted: Renamed.default is not a Java identifier, so kapt hides its annotations
data class Renamed(@StableName("standard") val default: Int)

// error [CASTY-0201] mode cannot be persisted: Mode.default is not a Java identifier, so kapt hides its annotations
enum class Mode { @StableName("STANDARD") default }

// error [CASTY-0201] point cannot be persisted: Point.x is a mutable field of the Java class Point
data class Point(val name: String) : java.awt.Point()

// error [CASTY-0201] callback cannot be persisted: Function0 is neither sealed nor a data class
// error [CASTY-0201] subscriber cannot be persisted: kapt cannot resolve a type; generated types need kapt's option correctErrorTypes
data class Subscriber(val ref: RejectedValuesRef)

data object Ping

@Actor
@Durable
class RejectedValues {
    lateinit var rental: Rental
    lateinit var unsigned: Unsigned
    lateinit var ids: List<Id>
    lateinit var plain: Plain
    lateinit var shape: Shape
    lateinit var factory: Factory.Companion
    lateinit var secret: Secret
    lateinit var guarded: Guarded
    lateinit var counter: Counter
    lateinit var gauge: Gauge
    lateinit var doubler: Doubler
    lateinit var observed: Observed
    lateinit var renamed: Renamed
    lateinit var mode: Mode
    lateinit var point: Point
    lateinit var callback: () -> Unit
    lateinit var subscriber: Subscriber

    @On fun ping(ping: Ping) {}
}

// warning [CASTY-0231] Invoice.total is not serialized; its initializer runs again when the value is read
// shows serialization fails if the initializer returns a different value
// warning [CASTY-0231] Invoice.id is not serialized; its initializer runs again when the value is read
// warning [CASTY-0231] Invoice.pattern is not serialized; its initializer runs again when the value is read
// warning [CASTY-0231] Invoice.text is not serialized; its initializer runs again when the value is read
// shows Casty cannot check that the initializer returns the same value
data class Invoice(val price: Int, val pieces: Int) {
    val total = price * pieces
    private val id = UUID.randomUUID()
    val pattern = Regex("$price")
    val text by lazy { "$total" }
}

// warning [CASTY-0231] Registry.size is not serialized; it belongs to an object or enum constant
// warning [CASTY-0231] Registry.items is not serialized; it belongs to an object or enum constant
object Registry {
    var size = 0
    val items = mutableListOf<String>()
    val defaults = listOf("one")
    @Transient val cache = mutableListOf<String>()
}

// warning [CASTY-0231] Color.rgb is not serialized; it belongs to an object or enum constant
// warning [CASTY-0231] Color.uses is not serialized; it belongs to an object or enum constant
enum class Color(var rgb: Int, val uses: MutableList<String>) { RED(0xff0000, mutableListOf()) }

// warning [CASTY-0231] Playlist delegates an interface to an object that is not serialized
data class Playlist(val name: String) : MutableList<String> by ArrayList()

data class Album(val songs: List<String>) : List<String> by songs

@SuppressWarnings("CASTY-0231")
data class Silence(val name: String) : List<String> by emptyList()

@Actor
@Durable
class SuspiciousValues {
    lateinit var invoice: Invoice
    lateinit var registry: Registry
    lateinit var color: Color
    lateinit var playlist: Playlist
    lateinit var album: Album
    lateinit var silence: Silence

    @On fun ping(ping: Ping) {}
}
