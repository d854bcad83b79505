package dev.casty.processor.incremental;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Sagas;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.annotation.processing.Filer;
import javax.annotation.processing.FilerException;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.tools.FileObject;
import javax.tools.ForwardingFileObject;
import javax.tools.JavaFileManager.Location;
import javax.tools.JavaFileObject;

/**
 * Lets Eclipse's builder generate a file twice in one build. It may process an actor in several passes, or give up an
 * incremental build and delete its files for a full one, but its filer then refuses every name that it has seen.
 */
final class RewritingFiler implements Filer {
    private final Filer filer;
    private Predicate<Element> isCompiled = any -> true;

    RewritingFiler(Filer filer) {
        this.filer = filer;
    }

    void beginRound(Compilation compilation) {
        isCompiled = compilation::isSource;
    }

    /**
     * Eclipse deletes the files that originate from a deleted source, but not those that originate from them in turn. The
     * files of a saga's actor therefore belong to the saga. If that is not being compiled, they keep the origin that they have.
     */
    private Element[] handwritten(Element... origins) {
        return Stream.of(origins)
                .map(each ->
                        each instanceof TypeElement type ? Sagas.behind(type).orElse(type) : each)
                .filter(isCompiled)
                .toArray(Element[]::new);
    }

    /** Eclipse checks the name now, but reads it again when the file is closed. */
    @Override
    public JavaFileObject createSourceFile(CharSequence name, Element... origins) throws IOException {
        try {
            return filer.createSourceFile(name, handwritten(origins));
        } catch (FilerException alreadyCreated) {
            var changing = new StringBuilder(name).append("$$Again");
            var file = filer.createSourceFile(changing, handwritten(origins));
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
            return filer.createResource(location, pkg, name, handwritten(origins));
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
