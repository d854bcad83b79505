package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.MisplacedAnnotation.Stray;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.handler.LimitReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Finds the annotations of sagas and limits on methods that no reader looks at. */
final class StrayAnnotationReader {
    private StrayAnnotationReader() {}

    static List<Stray> read(Set<? extends TypeElement> present, RoundEnvironment round) {
        var strays = new ArrayList<Stray>();
        for (var annotation : present) {
            var name = ClassName.get(annotation);
            boolean isLimit = name.equals(LimitReader.LIMIT);
            if (isLimit || SagaReader.methodAnnotations().contains(name)) {
                ElementFilter.methodsIn(round.getElementsAnnotatedWith(annotation)).stream()
                        .filter(each -> each.getEnclosingElement() instanceof TypeElement holder
                                && !Sagas.isSaga(holder)
                                && !Annotations.anyUnknown(holder))
                        .filter(each -> !isLimit || !Annotations.has(each, KnownTypes.ON))
                        .forEach(each -> strays.add(new Stray(name.simpleName(), Origin.of(each))));
            }
        }
        return strays;
    }
}
