package diagnostics

import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Migrate
import dev.casty.annotation.On
import dev.casty.annotation.OnStart
import dev.casty.annotation.StateVersion
import kotlin.time.Duration

data class Find(val name: String)

@Actor
class Functions {
    // error [CASTY-0421] Functions.load is a suspend function, which Casty cannot call
    @On suspend fun load(ping: Ping) {}

    // error [CASTY-0421] Functions.find takes or returns a value class, which hides it from Java
    @On fun find(query: Find): Id = Id(query.name)

    // error [CASTY-0421] Functions.remove takes or returns a value class, which hides it from Java
    @On fun remove(id: Id) {}

    // error [CASTY-0421] Functions.attempt takes or returns a value class, which hides it from Java
    @On fun attempt(plain: Plain): Result<Int> = Result.success(1)

    // error [CASTY-0421] Functions.switch is not visible to Java
    @On fun switch(mode: Mode) {}

    // error [CASTY-0421] Functions.warm up is not visible to Java
    @OnStart fun `warm up`() {}

    // error [CASTY-0421] Functions.paint is not visible to Java
    @On @JvmSynthetic fun paint(color: Color) {}

    @On fun paint(shape: Shape) {}

    @Deprecated("Not a handler") fun timeout(): Duration = Duration.ZERO
}

@Actor
@Durable(exclude = ["package"])
class HiddenProperties(private val final: Int) {
    // error [CASTY-0421] HiddenProperties.default is not visible to Java, so it cannot be persisted
    @JvmField var default = 0

    // error [CASTY-0421] HiddenProperties.count is not visible to Java, so it cannot be persisted
    @JvmField @JvmSynthetic var count = 0

    // error [CASTY-0421] HiddenProperties.time has the value class kotlin.time.Duration as its type, so it cannot be persisted
    var time = Duration.ZERO

    var `package` = 0

    @On fun ping(ping: Ping) {}
}

@Actor
@Durable
class PrivateFields {
    // error [CASTY-0202] count has a private backing field, so generated code cannot persist it
    // shows help: declare it as @JvmField var
    // shows in Kotlin: property count of class diagnostics.PrivateFields
    var count = 0

    // error [CASTY-0204] limit is final, so recovery cannot restore its value
    // shows help: make it a var
    @JvmField val limit = Find("limit")

    // error [CASTY-0201] index is a delegated property, which cannot be persisted
    val index by lazy { 1 }

    @delegate:Transient val cache by lazy { 1 }

    @On fun ping(ping: Ping) {}
}

// error [CASTY-0421] Timed takes the value class kotlin.time.Duration, which hides its constructor from Java
@Actor
class Timed(private val timeout: Duration) {
    @On fun ping(ping: Ping) {}
}

// error [CASTY-0421] Single is an object, but every actor needs its own instance
@Actor
object Single {
    @On fun ping(ping: Ping) {}
}

// These stubs are generated without correctErrorTypes.
// error [CASTY-0422] kapt cannot resolve the type of the parameter peer of Unresolved.constructor; generated types need kapt's option correctErrorTypes
// error [CASTY-0422] kapt cannot resolve the type of the parameter ctx of Unresolved.ping; generated types need kapt's option correctErrorTypes
@Actor
class Unresolved(private val peer: TimedRef) {
    @On fun ping(ping: Ping, ctx: UnresolvedContext) {}
}

// error [CASTY-0422] kapt cannot resolve the type of the result of Inferring.ping; generated types need kapt's option correctErrorTypes
@Actor
class Inferring {
    private lateinit var peer: TimedRef

    @On fun ping(ping: Ping) = peer.send(ping)
}

// error [CASTY-0101] Incomplete has no handler for Find
// shows fun find(msg: Find) {}
@Actor(Ping::class, Find::class)
class Incomplete {
    @On fun ping(ping: Ping) {}
}

class Outer {
    // error [CASTY-0401] Outer.Inner is an inner class, but an actor must not depend on an enclosing instance
    // shows help: remove inner
    @Actor
    inner class Inner {
        @On fun ping(ping: Ping) {}
    }
}

@Actor
class Static {
    @On fun ping(ping: Ping) {}

    companion object {
        // error [CASTY-0406] Companion.find has @On, but Companion is neither an actor nor a behavior
        // shows help: move it from the companion object
        @On fun find(query: Find) {}
    }
}

@Actor
@Durable
@StateVersion(2)
class Migrating {
    data class V1(val euros: Int = 1)

    data class V2(val cents: Int)

    @JvmField var cents = 0

    @On fun find(query: Find): Int = cents

    companion object {
        // error [CASTY-0227] Migrating.toCents can't read the old field euros
        @JvmStatic @Migrate(from = 1) fun toCents(old: V1) = V2(old.euros * 100)
    }
}
