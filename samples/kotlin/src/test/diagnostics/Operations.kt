package diagnostics

import dev.casty.annotation.Actor
import dev.casty.annotation.On
import dev.casty.annotation.Sensitive

@Actor(methods = true)
class Odometer {
    // error [CASTY-0421] Odometer.reset is internal, so the name that is called and stored would depend on the module's name
    @On internal fun reset() {}

    @On @JvmName("clear") internal fun clear() {}

    // error [CASTY-0421] Odometer.add has @JvmOverloads, but an operation cannot be overloaded
    @On @JvmOverloads fun add(amount: Int = 1) {}

    @On fun subtract(amount: Int = 1) {}

    // error [CASTY-0421] Odometer.set has an argument that Java cannot name
    @On fun set(new: Int) {}

    // error [CASTY-0421] Odometer.rename has an argument that Java cannot name
    @On fun String.rename() {}
}

// error [CASTY-0406] @Sensitive has no effect on pin, which is not stored
class Login(@Sensitive val user: String, @Sensitive pin: String) {
    // error [CASTY-0406] @Sensitive has no effect on user, which is not stored
    fun rename(@Sensitive user: String) {}
}

// The annotations of these properties reach parameters whose names or positions differ from those of the fields.
data class Shifted @JvmOverloads constructor(val first: Int = 0, @Sensitive val default: String, @Sensitive val last: String = "")

data class Wrapped(@Sensitive val id: Id, @Sensitive val text: String)

@JvmInline value class Pin(@Sensitive val text: String)

enum class Level(@Sensitive val code: String) { LOW("l") }
