package dev.casty.processor.generate.output;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.JavaFile;
import dev.casty.processor.generate.output.BridgeClassWriter.Bridge;
import dev.casty.processor.model.declaration.Declaration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.annotation.processing.Filer;
import javax.tools.StandardLocation;

/** A source, class or resource file that the processor writes, with exactly one originating element. */
public sealed interface GeneratedFile {
    /** Writes the file in the form that the build tool needs. */
    void writeTo(Filer filer, Map<String, String> options) throws IOException;

    record Source(JavaFile file) implements GeneratedFile {
        @Override
        public void writeTo(Filer filer, Map<String, String> options) throws IOException {
            file.writeTo(filer);
        }
    }

    /**
     * A class file, for calls that Java source can't express.
     *
     * @param owner the actor
     */
    record Bytecode(Declaration owner, ClassName name, List<Bridge> bridges) implements GeneratedFile {
        private void writeClass(ClassName target, Filer filer) throws IOException {
            var file =
                    filer.createClassFile(target.canonicalName(), owner.origin().element());
            try (var out = file.openOutputStream()) {
                BridgeClassWriter.write(target, bridges, out);
            }
        }

        @Override
        public void writeTo(Filer filer, Map<String, String> options) throws IOException {
            if (!BridgeForwarderWriter.isNeeded(options)) {
                writeClass(name, filer);
                return;
            }
            var target = name.peerClass(name.simpleName() + "Bridge");
            writeClass(target, filer);
            var file = filer.createResource(
                    StandardLocation.SOURCE_OUTPUT,
                    name.packageName(),
                    name.simpleName() + ".kt",
                    owner.origin().element());
            try (var out = file.openOutputStream()) {
                out.write(BridgeForwarderWriter.write(name, target, bridges).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /**
     * A resource in the class output.
     *
     * @param owner the actor
     * @param path the path relative to {@code META-INF}
     */
    record Resource(Declaration owner, String path, String text) implements GeneratedFile {
        @Override
        public void writeTo(Filer filer, Map<String, String> options) throws IOException {
            var element = owner.origin().element();
            try (var out = filer.createResource(StandardLocation.CLASS_OUTPUT, "", "META-INF/" + path, element)
                    .openWriter()) {
                out.write(text);
            }
        }
    }
}
