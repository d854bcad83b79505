package dev.casty.processor.incremental;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.annotation.processing.Filer;
import javax.lang.model.element.Element;
import javax.tools.FileObject;
import javax.tools.JavaFileManager.Location;
import javax.tools.JavaFileObject;

/**
 * Lets a later pass of Eclipse's builder replace the files of an earlier one. Eclipse refuses to create a file twice in
 * one build, although it may process an actor twice. It does accept new contents for a file that it has handed out.
 */
final class RewritingFiler implements Filer {
    private final Filer filer;
    private final Map<String, JavaFileObject> sources = new HashMap<>();
    private final Map<List<Object>, FileObject> resources = new HashMap<>();

    RewritingFiler(Filer filer) {
        this.filer = filer;
    }

    @Override
    public JavaFileObject createSourceFile(CharSequence name, Element... origins) throws IOException {
        var file = sources.get(name.toString());
        if (file == null) {
            file = filer.createSourceFile(name, origins);
            sources.put(name.toString(), file);
        }
        return file;
    }

    @Override
    public JavaFileObject createClassFile(CharSequence name, Element... origins) throws IOException {
        return filer.createClassFile(name, origins);
    }

    @Override
    public FileObject createResource(Location location, CharSequence pkg, CharSequence name, Element... origins)
            throws IOException {
        var key = List.<Object>of(location, pkg.toString(), name.toString());
        var file = resources.get(key);
        if (file == null) {
            file = filer.createResource(location, pkg, name, origins);
            resources.put(key, file);
        }
        return file;
    }

    @Override
    public FileObject getResource(Location location, CharSequence pkg, CharSequence name) throws IOException {
        return filer.getResource(location, pkg, name);
    }
}
