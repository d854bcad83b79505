package calls

import dev.casty.Behavior
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.On

/** The current version of the actor that OperationSchemaTest compares with earlier schema files. */
@Actor(methods = true)
@Durable
class Cart {
    @On fun add(article: String, note: String? = null, grams: Int, pieces: Int = 1, tags: List<String?>?) {}

    @On fun close(code: Int, reason: String?) {}

    class Closed : Behavior {
        @On fun add(article: String, note: String?, grams: Int, pieces: Int, tags: List<String?>?) {}

        @On fun close(code: Int, reason: String) {}
    }
}
