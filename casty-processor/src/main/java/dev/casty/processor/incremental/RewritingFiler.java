package dev.casty.processor.incremental;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.annotation.processing.Filer;
import javax.annotation.processing.FilerException;
import javax.lang.model.element.Element;
import javax.tools.FileObject;
import javax.tools.ForwardingFileObject;
import javax.tools.JavaFileManager.Location;
import javax.tools.JavaFileObject;

/**
 * Lets Eclipse's builder generate a file twice in one build. It may process an actor in several passes, or give up an
 * incremental build and delete its files for a full one, but its filer then refuses every name that it has seen.
 */
record RewritingFiler(Filer filer) implements Filer {

    /** Eclipse checks the name now, but reads it again when the file is closed. */
    @Override
    public JavaFileObject createSourceFile(CharSequence name, Element... origins) throws IOException {
        try {
            return filer.createSourceFile(name, origins);
        } catch (FilerException alreadyCreated) {
            var changing = new StringBuilder(name).append("$$Again");
            var file = filer.createSourceFile(changing, origins);
            changing.setLength(name.length());
            return file;
        }
    }

    @Override
    public JavaFileObject createClassFile(CharSequence name, Element... origins) throws IOException {
        return filer.createClassFile(name, origins);
    }

    /** Nothing compiles a resource, so Eclipse need not notice that it is written again. */
    @Override
    public FileObject createResource(Location location, CharSequence pkg, CharSequence name, Element... origins)
            throws IOException {
        try {
            return filer.createResource(location, pkg, name, origins);
        } catch (FilerException alreadyCreated) {
            return new WrittenDirectly(filer.getResource(location, pkg, name));
        }
    }

    @Override
    public FileObject getResource(Location location, CharSequence pkg, CharSequence name) throws IOException {
        return filer.getResource(location, pkg, name);
    }

    private static final class WrittenDirectly extends ForwardingFileObject<FileObject> {
        WrittenDirectly(FileObject resource) {
            super(resource);
        }

        @Override
        public OutputStream openOutputStream() throws IOException {
            return Files.newOutputStream(path());
        }

        @Override
        public Writer openWriter() throws IOException {
            return Files.newBufferedWriter(path());
        }

        private Path path() throws IOException {
            var file = Path.of(toUri());
            Files.createDirectories(Objects.requireNonNull(file.getParent(), "folder"));
            return file;
        }
    }
}
