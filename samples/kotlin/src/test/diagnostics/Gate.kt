package gate

import dev.casty.Behavior
import dev.casty.annotation.Actor
import dev.casty.annotation.Durable
import dev.casty.annotation.Migrate
import dev.casty.annotation.On
import dev.casty.annotation.StateVersion

data object Ping

data class Loan(val isbn: String, val note: String?, val branch: String = "main") {
    var status: String = "new"
}

/** The current version of the actors that SchemaGateTest compares with earlier schema files. */
@Actor
@Durable
class Member {
    @JvmField var name: String = ""
    @JvmField var card: String? = null
    @JvmField var tags: List<String> = listOf()
    @JvmField var scores: Map<String, Array<Int?>>? = null
    @JvmField var loan: Loan? = null
    @JvmField var platform = System.getProperty("user.name")
    lateinit var owner: String

    @On fun ping(ping: Ping) {}

    class Closed(@JvmField val since: Int, @JvmField val reason: String = "none") : Behavior {
        @On fun ping(ping: Ping) {}
    }
}

@Actor
@Durable
@StateVersion(2)
class Migrated {
    data class V1(val first: String?, val last: String)

    data class V2(val first: String, val last: String)

    @JvmField var first = ""
    @JvmField var last = ""

    @On fun ping(ping: Ping) {}

    companion object {
        @JvmStatic @Migrate(from = 1) fun fill(old: V1) = V2(old.first ?: "", old.last)
    }
}
