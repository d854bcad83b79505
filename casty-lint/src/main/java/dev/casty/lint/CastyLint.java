package dev.casty.lint;

import com.google.auto.service.AutoService;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Plugin;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.List;

/** What the compiler runs. To be on its processor path is enough; {@code -Xplugin:CastyLint} is not needed. */
@AutoService(Plugin.class)
public final class CastyLint implements Plugin {
    @Override
    public String getName() {
        return "CastyLint";
    }

    @Override
    public boolean autoStart() {
        return true;
    }

    @Override
    public void init(JavacTask task, String... options) {
        var trees = Trees.instance(task);
        // Of this compilation: one of them remembers what it has seen.
        var checks = List.of(
                new AskCircle(),
                new MutableMessage(),
                new OffThread(),
                new MissingReply(),
                new RealTime(),
                new DeliveryAsk(),
                new NonDurableDelivery());
        task.addTaskListener(new TaskListener() {
            @Override
            public void finished(TaskEvent event) {
                // From then on the compiler knows what each name means.
                if (event.getKind() == TaskEvent.Kind.ANALYZE && event.getTypeElement() != null) {
                    var type = trees.getPath(event.getTypeElement());
                    if (type != null) { // there is none for package-info
                        check(trees, type, checks);
                    }
                }
            }
        });
    }

    private static void check(Trees trees, TreePath type, List<Check> checks) {
        for (var actor : ActorClasses.in(trees, type)) {
            var warnings = new Warnings(trees);
            checks.forEach(each -> each.check(trees, actor, warnings));
        }
    }
}
