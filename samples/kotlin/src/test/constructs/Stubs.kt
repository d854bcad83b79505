package casty.samples.kotlin.constructs

import dev.casty.processor.CastyProcessor
import java.io.File
import java.nio.file.Path
import java.util.Locale
import javax.tools.Diagnostic
import javax.tools.DiagnosticCollector
import javax.tools.JavaFileObject
import javax.tools.ToolProvider

/** Runs the processor on the stubs that kapt generates from one package of `src/test/diagnostics`. */
internal fun processStubs(name: String, output: Path, vararg options: String): List<Diagnostic<*>> {
    val stubs = listOf(name, "error")
        .flatMap { File("target/kaptStubs/test/$it").walk() }
        .filter { it.extension == "java" }
    val compiler = ToolProvider.getSystemJavaCompiler()
    val diagnostics = DiagnosticCollector<JavaFileObject>()
    compiler.getStandardFileManager(null, Locale.ROOT, Charsets.UTF_8).use { files ->
        val all = listOf("-proc:only", "-d", "$output") + options
        compiler.getTask(null, files, diagnostics, all, null, files.getJavaFileObjectsFromFiles(stubs))
            .apply { setProcessors(listOf(CastyProcessor())) }
            .call()
    }
    return diagnostics.diagnostics
}
