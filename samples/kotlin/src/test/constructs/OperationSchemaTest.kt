package casty.samples.kotlin.constructs

import java.nio.file.Path
import java.util.Locale
import javax.tools.Diagnostic.Kind
import kotlin.io.path.createTempDirectory
import kotlin.io.path.readLines
import kotlin.io.path.writeLines
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

/** Checks `src/test/diagnostics/Calls.kt` against the schema files of earlier versions. */
class OperationSchemaTest {
    @TempDir lateinit var folder: Path

    private val file get() = folder.resolve("casty.schema")

    private lateinit var current: List<String>

    @BeforeEach
    fun record() {
        assertEquals(listOf<String>(), errors(listOf()))
        current = file.readLines()
    }

    private fun errors(schema: List<String>): List<String> {
        file.writeLines(schema)
        return processStubs("calls", createTempDirectory(folder), "-Acasty.schema=$file", "-Acasty.schema.update=true")
            .filter { it.kind == Kind.ERROR }
            .map { it.getMessage(Locale.ROOT).lines().first() }
    }

    private fun errorsAfterAdding(argument: String) = errors(current.filter { " has $argument:" !in it })

    private fun needsNullable(argument: String, operation: String) =
        listOf("[CASTY-0226] existing calls have no $argument, so $operation needs a nullable type for it")

    @Test
    fun `an update marks the nullable arguments`() {
        assertEquals(
            listOf("note: String?", "tags: List<String?>?"),
            current.filter { " has " in it && "?" in it }.map { it.substringAfter(" has ") },
        )
    }

    @Test
    fun `a new argument may be nullable, or a primitive without a default value`() {
        assertEquals(listOf<String>(), errorsAfterAdding("note") + errorsAfterAdding("grams"))
    }

    @Test
    fun `a new non-null argument is rejected`() {
        assertEquals(needsNullable("article", "Cart.add"), errorsAfterAdding("article"))
    }

    @Test
    fun `a new primitive with a default value is rejected, because it would be zero`() {
        assertEquals(needsNullable("pieces", "Cart.add"), errorsAfterAdding("pieces"))
    }

    @Test
    fun `a new argument must be nullable in the behaviors too`() {
        assertEquals(needsNullable("reason", "Cart.close"), errorsAfterAdding("reason"))
    }

    @Test
    fun `an argument that was nullable must still accept null`() {
        assertEquals(
            listOf("[CASTY-0221] article of Cart.add is not nullable, but stored data may contain null"),
            errors(current.map { it.replace("article: String", "article: String?") }),
        )
    }
}
