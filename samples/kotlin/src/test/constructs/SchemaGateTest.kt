package casty.samples.kotlin.constructs

import java.nio.file.Path
import java.util.Locale
import javax.tools.Diagnostic.Kind
import kotlin.io.path.createTempDirectory
import kotlin.io.path.readText
import kotlin.io.path.writeText
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

/** Checks `src/test/diagnostics/Gate.kt` against the schema files of earlier versions. */
class SchemaGateTest {
    @TempDir lateinit var folder: Path

    private val file get() = folder.resolve("casty.schema")

    private val current = """
        # format: 2
        gate.Loan has branch: String
        gate.Loan has isbn: String
        gate.Loan has note: String?
        gate.Loan has status: String
        gate.Member answers gate.Ping: void
        gate.Member becomes Closed: gate.Member${'$'}Closed
        gate.Member keeps card: String?
        gate.Member keeps loan: gate.Loan?
        gate.Member keeps name: String
        gate.Member keeps owner: String?
        gate.Member keeps platform: String
        gate.Member keeps scores: Map<String,Integer?[]>?
        gate.Member keeps tags: List<String>
        gate.Member needs ()
        gate.Member takes gate.Ping: gate.Ping
        gate.Member${'$'}Closed has reason: String
        gate.Member${'$'}Closed has since: int
        gate.Member:defaults version 3
        gate.Migrated answers gate.Ping: void
        gate.Migrated keeps first: String
        gate.Migrated keeps last: String
        gate.Migrated needs ()
        gate.Migrated takes gate.Ping: gate.Ping
        gate.Migrated version 2
        gate.Migrated:defaults version 3
    """.trimIndent()

    private fun check(schema: String, kind: Kind = Kind.ERROR, update: Boolean = true): List<String> {
        file.writeText(schema)
        return processStubs("gate", createTempDirectory(folder), "-Acasty.schema=$file", "-Acasty.schema.update=$update")
            .filter { it.kind == kind }
            .map { it.getMessage(Locale.ROOT).lines().first() }
            .sorted()
    }

    private fun without(vararg parts: String) = current.lines().filter { line -> parts.none { it in line } }.joinToString("\n")

    @Test
    fun `an update marks the nullable properties and type arguments`() {
        assertEquals(listOf<String>(), check(""))
        assertEquals(current, file.readText().substring(file.readText().indexOf("# format")).trim())
        assertEquals(listOf<String>(), check(current, Kind.NOTE, update = false).filter { "nullable" in it })
    }

    @Test
    fun `a file without marks passes with a note`() {
        val unmarked = current.replace("?", "")

        assertEquals(listOf<String>(), check(unmarked, update = false))
        assertTrue(check(unmarked, Kind.NOTE, update = false).any { "does not list all nullable Kotlin properties" in it })
    }

    @Test
    fun `what was nullable must still accept null`() {
        val earlier = current + """

            gate.Loan has isbn: String?
            gate.Member keeps name: String?
            gate.Member keeps platform: String?
            gate.Member keeps tags: List<String?>
            gate.Member${'$'}Closed has reason: String?
            gate.Migrated had v1: gate.Migrated keeps first: String?
            gate.Migrated had v1: gate.Migrated keeps last: String?
        """.trimIndent()

        val rejected = listOf(
            "a type argument of tags of Member", "isbn of Loan", "last in the parameter of fill", "name of Member", "reason of Closed")
        assertEquals(rejected.map { "[CASTY-0221] $it is not nullable, but stored data may contain null" }, check(earlier))
    }

    @Test
    fun `a new property with a default value, an initializer or a nullable type is accepted`() {
        assertEquals(listOf<String>(), check(without("has branch", "has status", "has note")))
    }

    @Test
    fun `any other new property is rejected`() {
        assertEquals(
            listOf(
                "[CASTY-0226] existing data has no isbn, so Loan needs a default value or a nullable type for it",
                "[CASTY-0226] existing data has no reason, so Closed needs a nullable type for it",
            ),
            check(without("has isbn", "has reason")),
        )
    }
}
