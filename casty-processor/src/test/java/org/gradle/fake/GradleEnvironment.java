package org.gradle.fake;

import java.util.Locale;
import java.util.Map;
import javax.annotation.processing.Filer;
import javax.annotation.processing.Messager;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Stands in for the wrapper of Gradle's incremental compilation, which the processor recognizes by its package. */
public record GradleEnvironment(ProcessingEnvironment javac) implements ProcessingEnvironment {
    @Override
    public Map<String, String> getOptions() {
        return javac.getOptions();
    }

    @Override
    public Messager getMessager() {
        return javac.getMessager();
    }

    @Override
    public Filer getFiler() {
        return javac.getFiler();
    }

    @Override
    public Elements getElementUtils() {
        return javac.getElementUtils();
    }

    @Override
    public Types getTypeUtils() {
        return javac.getTypeUtils();
    }

    @Override
    public SourceVersion getSourceVersion() {
        return javac.getSourceVersion();
    }

    @Override
    public Locale getLocale() {
        return javac.getLocale();
    }
}
