package dev.casty.lint;

import com.google.auto.service.AutoService;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Plugin;
import com.sun.source.util.Trees;
import dev.casty.lint.source.Classes;
import java.util.List;

/** The javac plugin. It starts automatically when it is on the processor path, without {@code -Xplugin:CastyLint}. */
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
        var classes = new Classes(task.getElements(), task.getTypes());
        // Created for each compilation, because AskCycleCheck collects asks across classes.
        var checks = List.of(
                new AskCycleCheck(),
                new MutableMessageCheck(task.getElements()),
                new OffThreadCheck(),
                new MissingReplyCheck(),
                new RealTimeCheck(),
                new NonDurableDeliveryCheck(),
                new EscapingStateCheck(),
                new EarlyReleaseCheck(),
                new StartHookCheck(),
                new CapturedStateCheck(),
                new ViewTimeCheck(),
                new StageAfterChangeCheck(),
                new ReplyTypeCheck(classes),
                new DroppedReturnCheck(),
                new NonDurableContextCheck(),
                new StoredLambdaCheck(task.getElements()));
        List<CallCheck> callChecks = List.of(
                new DeliveryAskCheck(),
                new ModifiedArgumentCheck(),
                new NarrowingCheck(classes),
                new NonDurableSpecCheck(task.getElements()),
                new MissingOperationCheck());
        task.addTaskListener(new CheckRunner(Trees.instance(task), task.getElements(), checks, callChecks));
    }
}
