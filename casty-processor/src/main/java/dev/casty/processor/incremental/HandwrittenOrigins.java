package dev.casty.processor.incremental;

import dev.casty.processor.read.element.Sagas;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.annotation.processing.Filer;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.tools.FileObject;
import javax.tools.JavaFileManager.Location;
import javax.tools.JavaFileObject;

/**
 * Makes the files of a saga's generated actor originate from the saga. Otherwise Eclipse would keep them when the saga is
 * deleted, and Gradle would pass the actor to the compiler while the saga generates it again.
 *
 * @param isAccepted whether the build tool can use an element as an origin
 */
record HandwrittenOrigins(Filer filer, Predicate<Element> isAccepted) implements Filer {

    private Element[] handwritten(Element... origins) {
        return Stream.of(origins)
                .map(each ->
                        each instanceof TypeElement type ? Sagas.behind(type).orElse(type) : each)
                .filter(isAccepted)
                .toArray(Element[]::new);
    }

    @Override
    public JavaFileObject createSourceFile(CharSequence name, Element... origins) throws IOException {
        return filer.createSourceFile(name, handwritten(origins));
    }

    @Override
    public JavaFileObject createClassFile(CharSequence name, Element... origins) throws IOException {
        return filer.createClassFile(name, handwritten(origins));
    }

    @Override
    public FileObject createResource(Location location, CharSequence pkg, CharSequence name, Element... origins)
            throws IOException {
        return filer.createResource(location, pkg, name, handwritten(origins));
    }

    @Override
    public FileObject getResource(Location location, CharSequence pkg, CharSequence name) throws IOException {
        return filer.getResource(location, pkg, name);
    }
}
