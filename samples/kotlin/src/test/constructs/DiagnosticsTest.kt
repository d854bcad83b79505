package casty.samples.kotlin.constructs

import java.io.File
import java.nio.file.Path
import java.util.Locale
import javax.tools.Diagnostic
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

/**
 * Runs the processor on the stubs that kapt generates from `src/test/diagnostics`. The comments in those sources give the
 * first line of each `error` and `warning`, and text that some diagnostic `shows`.
 */
class DiagnosticsTest {
    private val comments = File("src/test/diagnostics").walk().filter(File::isFile).flatMap { it.readLines() }.map(String::trim).toList()

    private fun expected(kind: String) = comments.filter { it.startsWith("// $kind ") }.map { it.removePrefix("// $kind ") }.sorted()

    @Test
    fun `each unsupported construct is reported in Kotlin terms, and nothing else is`(@TempDir output: Path) {
        val diagnostics = processStubs("diagnostics", output).filter { it.getMessage(Locale.ROOT).startsWith("[CASTY-") }

        fun reported(kind: Diagnostic.Kind) =
            diagnostics.filter { it.kind == kind }.map { it.getMessage(Locale.ROOT).lines().first() }.sorted()
        val text = diagnostics.joinToString("\n") { it.getMessage(Locale.ROOT) }
        assertEquals(expected("error").joinToString("\n"), reported(Diagnostic.Kind.ERROR).joinToString("\n"))
        assertEquals(expected("warning").joinToString("\n"), reported(Diagnostic.Kind.WARNING).joinToString("\n"))
        assertEquals(listOf<String>(), expected("shows").filter { it !in text }, text)
    }
}
